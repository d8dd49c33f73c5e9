/** Slides that are shown one after the other must follow from each other, although steps between them are left out. */
import { describe, expect, test } from 'vitest';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { CORE_LECTURE, CORE_SECTIONS } from '../../content/ready-lectures';
import { LANGUAGES, loadTexts, READY_LECTURE_TEXTS } from '../../i18n';
import type { TextStep } from '../../steps/scenario-steps';
import { importLinkCodec } from '../../store';
import { deckStepsOf } from '../slides/deck-steps';
import { loadCustomLecturePlan } from './custom-lecture-plan';
import { keyStepsOf, plannedMinutesUntil, type SlideStep } from './lecture-plan';
import { loadStoryPlan } from './story-plan';

const isRuleOff = ({ run }: SlideStep) => run.config.options.off.length > 0;
const stepsOfScene = (slide: SlideStep) => (slide as SlideStep & TextStep).scene.steps;

function brokenJointsIn(all: readonly SlideStep[]): string[] {
  const slides = all.filter(({ heading }) => heading === undefined);
  return slides.slice(1).flatMap((slide, i) => {
    const before = slides[i];
    const fault = (what: string) => `${before.origin?.stepId} → ${slide.origin?.stepId}: ${what}`;
    if (before.run === slide.run) return slide.time < before.time ? fault('time goes back') : [];
    const { text } = slide.sentence;
    return [
      slide.time !== stepsOfScene(slide)[0].at && fault('another cluster, from its middle'),
      isRuleOff(before) && before.time !== stepsOfScene(before).at(-1)?.at && fault('the harm is not shown'),
      isRuleOff(before) && !isRuleOff(slide) && !text.includes('Raft') && fault('the rule returns unannounced'),
      !isRuleOff(before) &&
        isRuleOff(slide) &&
        !/suppose|try|假设|试/i.test(text) &&
        fault('a rule goes off unannounced'),
    ].filter((one) => one !== false);
  });
}

describe.each(LANGUAGES)('in %s', async (language) => {
  const context = { texts: await loadTexts(language), links: await importLinkCodec() };
  const core = (await loadStoryPlan(CORE_LECTURE, language))?.steps ?? [];

  test('the key steps of each part keep its joints, and end by Raft’s rules', async () => {
    const faults = (await TOUR_PARTS.load(language)).map(async ({ tour, id }) => {
      const plan = await loadCustomLecturePlan(
        { name: '', steps: [{ type: 'part', chapter: tour.id, cue: id }] },
        context,
      );
      const shown = keyStepsOf(plan.steps).filter(({ heading }) => heading === undefined);
      expect(isRuleOff(shown[shown.length - 1]), id).toBe(false);
      return brokenJointsIn(shown);
    });
    expect((await Promise.all(faults)).flat()).toEqual([]);
  });

  test('the ready lecture keeps them, and the check notices when it does not', () => {
    expect(brokenJointsIn(core)).toEqual([]);
    expect(brokenJointsIn(core.filter(({ id }) => id !== 'tour-2-not-committed'))).toEqual([
      'figure-8 → own-term: another cluster, from its middle',
      'figure-8 → own-term: the rule returns unannounced',
    ]);
  });

  test('it takes 45 minutes, has four turns and two predictions, and a deck leaves none of its slides out', () => {
    expect(plannedMinutesUntil(core, core.length)).toBe(45);
    expect(core.filter(({ isQuestion }) => isQuestion).map(({ origin }) => origin?.stepId)).toEqual([
      'lacks',
      'steps-back',
      'turn-delete',
      'turn-vote',
      'counted',
      'turn-count',
    ]);
    expect(deckStepsOf(core, false).flatMap(({ step }) => (step.played === undefined ? step : []))).toEqual(core);
    expect(core.filter(({ part }) => part).map(({ inPart }) => Boolean(inPart?.notes))).toEqual([
      false,
      ...Array(8).fill(true),
    ]);
  });

  test('steps that share a slide have one sentence, and no sentence is left over', async () => {
    const own = Object.keys((await READY_LECTURE_TEXTS.load(language)).sentences);
    const slides = CORE_SECTIONS.flatMap(({ tour, slides }) => slides.split(' ').map((one) => `${tour}/${one}`));
    const keyOf = (slide: string) => slide.replace(/[\w-]+\+/, '');
    expect(own).toEqual(expect.arrayContaining(slides.filter((one) => one.includes('+')).map(keyOf)));
    expect(slides.map(keyOf)).toEqual(expect.arrayContaining(own));
  });

  test('saved as a file of its sections, it has the same slides', async () => {
    const steps = core.flatMap(({ id, part }) =>
      part ? ({ type: 'part', chapter: CORE_LECTURE, cue: id } as const) : [],
    );
    const plan = await loadCustomLecturePlan({ name: 'Mine', steps }, context);
    expect(plan.steps.map(({ sentence }) => sentence)).toEqual(core.map(({ sentence }) => sentence));
  });
});
