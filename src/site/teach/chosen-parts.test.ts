import { expect, test } from 'vitest';
import { textOfParts } from '../../activities/chapter/text-of-parts';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { embeddedSteps } from '../../embed/frame/content/step-range';
import { compileLesson } from '../../engine/scenario-text';
import { forAudience } from '../../engine/share/for-audience';
import { createLecture } from '../../engine/share/lecture-file';
import { stepsOfFigure } from '../../figure/figure-content';
import { loadTexts, PUZZLE_TEXTS } from '../../i18n';
import { loadCustomLecturePlan } from '../../presenting/plan/custom-lecture-plan';
import { keyStepsOf } from '../../presenting/plan/lecture-plan';
import { plannedMinutesUntil } from '../../presenting/plan/timing';
import { stepsOfLesson } from '../../steps/scenario-steps';
import type { Step } from '../../steps/step';
import { stageAnimationOf, traceOfStep } from '../../steps/step-stage';
import { importLinkCodec } from '../../store';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { IS_FULL_TEST } from '../../testing/seeded-sample';
import { ANY_TEXT, en, matching } from '../../testing/wording';
import { embedAddressOfParts, lectureOfParts } from './chosen-parts';

function stepsOf(text: string) {
  const lesson = compileLesson(text);
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.error));
  return stepsOfLesson(lesson.value);
}

const seenIn = (steps: readonly Step[]) =>
  steps.map(({ sentence, time, about, part, teaching, notes, question }) => ({
    sentence,
    time,
    about,
    part,
    teaching,
    notes,
    hasSecondCase: question?.turn?.secondCase !== undefined,
  }));

test.each(IS_FULL_TEST ? ['en', 'zh-CN'] : ['zh-CN'])(
  'in %s, the text of any parts has their steps and no others',
  async (language) => {
    const all = await TOUR_PARTS.load(language);
    const asWritten = new Map(
      [...new Set(all.map(({ tour }) => tour))].map((tour) => [tour, stepsOf(tour.lesson!.text)]),
    );
    for (const rest of [0, 1]) {
      const parts = all.filter((_, i) => i % 2 === rest);
      const text = textOfParts('Mine', parts);
      // Compare with the tours as written, before `withDirection` adds what their text can't say.
      const written = parts.flatMap(({ tour, steps }) =>
        asWritten.get(tour)!.filter(({ id }) => steps.some((step) => step.id === id)),
      );
      expect(seenIn(stepsOf(text))).toEqual(seenIn(written));
      const given = stepsOf(forAudience({ text }).text);
      expect(given.filter(({ notes, teaching }) => notes ?? teaching?.marking)).toEqual([]);
    }
  },
);

test('a lecture of parts has all their steps, and their minutes', async () => {
  const parts = (await TOUR_PARTS.load('en')).filter((_, i) => i % 5 === 2);
  const context = { texts: await loadTexts('en'), links: await importLinkCodec() };
  const { steps: slides } = await loadCustomLecturePlan(lectureOfParts('Mine', parts), context);
  expect(slides.filter(({ heading }) => heading === undefined).map(({ sentence }) => sentence)).toEqual(
    parts.flatMap(({ steps }) => steps.map(({ sentence }) => sentence)),
  );
  expect(new Set(slides.map(({ id }) => id)).size).toBe(slides.length);
  expect(plannedMinutesUntil(slides, slides.length)).toBe(parts.reduce((sum, { minutes }) => sum + minutes, 0));
});

test('each part stands between its opening and its rule, and names a few key steps', async () => {
  const parts = await TOUR_PARTS.load('en');
  const context = { texts: await loadTexts('en'), links: await importLinkCodec() };
  const { steps } = await loadCustomLecturePlan(lectureOfParts('Mine', parts), context);
  expect([steps[0].heading, steps.at(-1)?.heading]).toEqual(['Mine', en.lecture.rules]);
  for (const [i, { title, steps: own }] of parts.entries()) {
    const slides = steps.filter(({ inPart }) => inPart?.title === title);
    // Published links identify a part's first step by the part's number, so that ID must not change.
    expect([slides[0].heading, slides[1].id, slides.at(-1)?.heading]).toEqual([title, `${i + 1}`, en.lecture.rule]);
    expect(own.filter(({ isKey }) => isKey).length, title).toBeGreaterThanOrEqual(2);
    expect(own.filter(({ isKey }) => isKey).length, title).toBeLessThan(own.length);
    // The opening slide carries the first step's notes, since that step may be left out. The closing slide's notes must
    // not reveal an answer.
    expect(slides[0].notes).toContain(own[0].notes);
    expect(slides[slides.length - 1].notes).not.toMatch(matching(en.stepQuestion.answerIs([ANY_TEXT])));
    const animation = stageAnimationOf(
      { from: slides[0], to: slides[1], lead: 0, settle: 0 },
      steps,
      traceOfStep(slides[1]),
    );
    expect(animation.from.trace, 'no other cluster is seen after the opening').toBe(traceOfStep(slides[1]));
  }
});

test('a step with the lecturer’s own notes is a key step', async () => {
  const context = { texts: await loadTexts('en'), links: await importLinkCodec() };
  const notesOf = async (notes: string) => {
    const steps = [{ type: 'part', chapter: 'tour', cue: 'ready', notes } as const];
    const plan = await loadCustomLecturePlan(createLecture('', steps), context);
    return keyStepsOf(plan.steps).find(({ id }) => id === '1')?.notes;
  };
  expect([await notesOf(''), await notesOf('Mine.')]).toEqual([undefined, expect.stringContaining('Mine.')]);
});

test('a puzzle follows the part that teaches it, and each of its slides has its task', async () => {
  const parts = (await TOUR_PARTS.load('en')).filter(({ id }) => ['raft', 'ready'].includes(id));
  const lecture = lectureOfParts('Mine', parts, { 'two-votes': (await PUZZLE_TEXTS.load('en'))['two-votes'] });
  expect(lecture.steps.map(({ type }) => type)).toEqual(['part', 'scenario', 'part']);
  const { steps } = await loadCustomLecturePlan(lecture, {
    texts: await loadTexts('en'),
    links: await importLinkCodec(),
  });
  expect(steps.flatMap(({ task }) => task?.text ?? [])).toEqual(
    Array(2).fill(expect.stringContaining('Elect two leaders')),
  );
});

test('neighbors are embedded as a range of their tour, others as a lesson', async () => {
  const [first, second, third] = await TOUR_PARTS.load('en');
  expect(embedAddressOfParts('', [first, second])).toBe(`#embed&story=tour&cue=server&to=${second.steps.at(-1)?.id}`);
  expect(embedAddressOfParts('Mine', [first, third])).toMatch(/^#embed&story=own&run=/);
});

test('a part opens with its title and closes with its rule, in an embed and in a figure', async () => {
  const parts = await TOUR_PARTS.load('en');
  const part = parts.filter(({ id }) => id === 'on-majority')[0];
  const { opening, rule } = part.steps[0].teaching ?? {};
  const range = { t: { type: 'cue', id: part.id }, from: null, to: `cue:${part.steps.at(-1)?.id}` } as const;
  const figure = stepsOfFigure(lessonOrThrow(textOfParts(part.title, [part])));
  for (const steps of [embeddedSteps(part.tour, part.tour.steps, range) ?? [], figure]) {
    expect(steps).toHaveLength(part.steps.length + 2);
    expect([steps[0].sentence.text, steps.at(-1)?.sentence.text]).toEqual([`${part.title}\n${opening}`, rule]);
  }
  expect(embeddedSteps(part.tour, part.tour.steps, { ...range, to: null })).toEqual(part.tour.steps);
});
