/** Edits a ready-made lecture at random, as the editor and F2 do, and checks that nothing disappears as a side effect. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Lecture } from '../../engine/share/lecture-file';
import { loadTexts } from '../../i18n';
import {
  moveLectureStep,
  plannedLectureMinutes,
  restoreLectureStep,
  withEditedLectureStep,
  withInsertedSteps,
  withoutLectureStep,
} from '../../presenting/lecture-edits';
import { loadCustomLecturePlan, splitLecturePart } from '../../presenting/plan/custom-lecture-plan';
import type { SlideStep } from '../../presenting/plan/lecture-plan';
import { type IsolatedSlide, isolateSlide, lectureOfStory } from '../../presenting/plan/slide-edits';
import { loadStoryPlan } from '../../presenting/plan/story-plan';
import { importLinkCodec } from '../../store';
import { runsOf } from '../../testing/seeded-sample';

const EDITION = '45-minutes-core';
const context = { texts: await loadTexts('en'), links: await importLinkCodec() };
const whole = lectureOfStory(EDITION, (await loadStoryPlan(EDITION, 'en'))!);
const slidesOf = async (lecture: Lecture) => (await loadCustomLecturePlan(lecture, context)).steps;
const TEXT = { type: 'text', title: 'Mine' } as const;

async function split(lecture: Lecture, at: number): Promise<Lecture> {
  const step = lecture.steps[at];
  if (step.type !== 'part') return lecture;
  return { ...lecture, steps: lecture.steps.toSpliced(at, 1, ...(await splitLecturePart(step, 'en'))) };
}

const slidesOfStep = (slides: readonly SlideStep[], at: number) =>
  slides.filter(({ id }) => Number.parseInt(id, 10) === at + 1);

/** The questions that can be asked and are answered on the next slide, and the notes that the presenter sees. */
const contentsOf = (slides: readonly SlideStep[]) =>
  slides.flatMap(({ isQuestion, poll, notes }, i) => [
    ...(isQuestion && slides[i + 1]?.poll?.question === poll?.question ? [`poll ${poll?.question}`] : []),
    ...(notes.match(/note-\d+/g) ?? []),
  ]);

const anyEdit = fc.record({
  kind: fc.constantFrom('split', 'insert', 'remove', 'undo', 'move', 'note', 'time'),
  isF2: fc.boolean(),
  /** Most slides have nothing to lose, so half of the edits aim at a question or its answer. */
  aim: fc.constantFrom(null, null, 0, 1),
  place: fc.nat(999),
  other: fc.nat(999),
});

test('no poll, note, or minute disappears unless its own slide was removed', async () => {
  const property = fc.property(
    fc.nat(whole.steps.length - 2),
    fc.array(anyEdit, { minLength: 8 }),
    async (first, edits) => {
      let lecture: Lecture = { name: '', steps: whole.steps.slice(first, first + 2) };
      for (const [count, { kind, isF2, aim, place, other }] of edits.entries()) {
        const shown = await slidesOf(lecture);
        if (shown.length < 2) return;
        const aimed = shown.filter((_, i) => aim !== null && shown[i - aim]?.isQuestion);
        const slide = aimed[place % aimed.length] ?? shown[place % shown.length];
        const found: IsolatedSlide | null = isF2
          ? await isolateSlide(lecture, shown, slide.id, 'en')
          : { lecture, at: Number.parseInt(slide.id, 10) - 1 };
        if (found === null || Number.isNaN(found.at)) continue;
        const { lecture: before, at } = found;
        const own = slidesOfStep(await slidesOf(before), at);
        const ownMinutes = before.steps[at].minutes ?? 0;
        const after: Lecture = {
          split: await split(before, at),
          insert: withInsertedSteps(before, at + 1, [TEXT], own[0]).lecture,
          remove: withoutLectureStep(before, at),
          undo: restoreLectureStep(before, at, withoutLectureStep(before, at))!.lecture,
          move: moveLectureStep(before, at, other % before.steps.length),
          note: withEditedLectureStep(before, at, { notes: `${before.steps[at].notes ?? ''} note-${count}` }),
          time: withEditedLectureStep(before, at, { minutes: ownMinutes + 1 }),
        }[kind];
        const mayGo =
          kind === 'remove'
            ? own.flatMap(({ isQuestion, poll, notes }) => [
                isQuestion && `poll ${poll?.question}`,
                ...notes.split(/\s/),
              ])
            : [];
        const remaining = contentsOf(await slidesOf(after));
        expect(contentsOf(shown).filter((one) => !remaining.includes(one) && !mayGo.includes(one))).toEqual([]);
        const lostMinutes = plannedLectureMinutes(lecture) - plannedLectureMinutes(after);
        expect(lostMinutes).toBeLessThanOrEqual(kind === 'remove' ? ownMinutes : 0);
        lecture = after;
      }
    },
  );
  await fc.assert(property, { numRuns: runsOf(100) });
});

test('a slide that is added after a question goes after its answer', async () => {
  for (const part of whole.steps) {
    const lecture = await split({ name: '', steps: [part] }, 0);
    const slides = await slidesOf(lecture);
    for (const [at, slide] of slides.entries()) {
      const added = withInsertedSteps(lecture, at + 1, [TEXT], slide);
      expect(added.at, slide.name).toBe(at + (slide.isQuestion ? 2 : 1));
    }
  }
});

test('a section keeps its minutes when its first slide is removed, whatever follows that slide', async () => {
  const section = await split({ name: '', steps: [whole.steps[2]] }, 0);
  const at = section.steps.findIndex(({ minutes }) => minutes);
  const withText = withInsertedSteps(section, at + 1, [TEXT], null).lecture;
  for (const lecture of [section, withText, withEditedLectureStep(section, at + 1, { minutes: 1 })]) {
    const shorter = withoutLectureStep(lecture, at);
    expect(plannedLectureMinutes(shorter)).toBe(plannedLectureMinutes(lecture));
    expect(restoreLectureStep(lecture, at, shorter)?.lecture).toEqual(lecture);
  }
});
