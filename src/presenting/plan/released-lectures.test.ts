/** Links and saved copies refer to the ready-made lectures by edition and slide, so these must keep their meaning. */

import { describe, expect, test } from 'vitest';
import { defaultEditionOf, readyLectureOf } from '../../content/tours/catalog';
import { createLecture } from '../../engine/share/lecture-file';
import { createLazyCache, loadTexts } from '../../i18n';
import { importLinkCodec } from '../../store';
import releasedSlides from '../../testing/released/lecture-slides.txt?raw';
import storedLectures from '../../testing/released/stored-lectures.txt?raw';
import { parseLectureAddress, serializeLectureAddress } from '../lecture-address';
import { createSavedLectureStore } from '../saved-lectures';
import { loadCustomLecturePlan } from './custom-lecture-plan';
import type { SlideStep } from './lecture-plan';
import { loadLecturePlan } from './load-plan';

const context = { texts: await loadTexts('en'), links: await importLinkCodec() };

const { load: slidesOf } = createLazyCache(async (id) => {
  const place = { source: { type: 'chapter', id }, stepId: null, time: null, until: null } as const;
  return (await loadLecturePlan(place, context.texts, context.links))!.plan.steps;
});

const contentOf = ({ heading, sentence, time, origin }: SlideStep) => [heading, sentence.text, time, origin?.stepId];

const rows = releasedSlides
  .trim()
  .split('\n')
  .map((line) => line.split(' '));
const sectionsOf = (edition: string) => rows.flatMap(([id, ...slides]) => (id === edition ? [slides] : []));

describe.each([...new Set(rows.map(([edition]) => edition))])('as released, %s', (edition) => {
  const sections = sectionsOf(edition);
  const lecture = readyLectureOf(edition)!;

  test('has links that open the same step, in the default edition wherever possible', async () => {
    const [own, usual] = await Promise.all([slidesOf(edition), slidesOf(defaultEditionOf(lecture))]);
    for (const cue of sections.flat()) {
      const address = parseLectureAddress(`#lecture=${lecture}&cue=${cue}`)!;
      const id = address.source.type === 'chapter' ? address.source.id : '';
      const [before, now] = [own, await slidesOf(id)].map((slides) => slides.find((slide) => slide.id === cue));
      expect(id === defaultEditionOf(lecture), cue).toBe(usual.some((slide) => slide.id === cue));
      expect([now?.id, now?.time], cue).toEqual([cue, before!.time]);
      const reloaded = parseLectureAddress(serializeLectureAddress({ ...address, stepId: 'title' }));
      expect(reloaded?.source, cue).toEqual(address.source);
    }
  });

  test('has saved copies that keep exactly their slides', async () => {
    const slides = (await slidesOf(edition)).filter(({ id }) => sections.flat().includes(id));
    const steps = sections.map(
      ([first]) => ({ type: 'part', chapter: edition, cue: first.replace('-opening', '') }) as const,
    );
    const saved = await loadCustomLecturePlan(createLecture('Mine', steps), context);
    expect(slides.map(({ id }) => id)).toEqual(sections.flat());
    expect(saved.steps.map(contentOf)).toEqual(slides.map(contentOf));
  });
});

test.each(['second-lecture', 'second-lecture-short', 'second-lecture-core'])(
  '%s keeps the proof’s poll on its released slide, and answers it on the next',
  async (edition) => {
    const polled = (await slidesOf(edition)).filter(({ poll, proof }) => poll && proof);
    expect(polled.map(({ id }) => id)).toEqual(['tour-2-fails', 'tour-2-winner']);
    const [{ choices, answer }] = polled[0].poll!.parts;
    expect(choices[answer[0]]).toBe('B. Terms 1, 2');
  },
);

test('a copy that a released version stored opens with exactly its slides', async () => {
  const [{ lecture }] = createSavedLectureStore({ getItem: () => storedLectures, setItem() {} }).getState();
  const { steps } = await loadCustomLecturePlan(lecture, context);
  const original = await slidesOf('45-minutes-short');
  const expected = sectionsOf('45-minutes-short')
    .flat()
    .map((id) => contentOf(original.find((slide) => slide.id === id)!));
  expect(steps).toHaveLength(68);
  expect(steps.map(contentOf)).toEqual(expected.with(2, expected[2].with(1, 'A pangolin wrote this.')));
});
