/** Each slide must follow from the previous one, even when the lecture skips steps between them. */

import { describe, expect, test } from 'vitest';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { LECTURE_EDITIONS } from '../../content/tours/catalog';
import { createLecture } from '../../engine/share/lecture-file';
import { LANGUAGES, loadTexts } from '../../i18n';
import type { TextStep } from '../../steps/scenario-steps';
import { importLinkCodec } from '../../store';
import { loadCustomLecturePlan } from './custom-lecture-plan';
import { keyStepsOf, type SlideStep } from './lecture-plan';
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
      (slide.playsFrom ?? slide.time) > stepsOfScene(slide)[0].at && fault('another cluster, from its middle'),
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
  const core = (await loadStoryPlan('45-minutes', language))?.steps ?? [];

  test('the key steps of each part keep its joints, and end by Raft’s rules', async () => {
    const faults = (await TOUR_PARTS.load(language)).map(async ({ tour, id }) => {
      const plan = await loadCustomLecturePlan(
        createLecture('', [{ type: 'part', chapter: tour.id, cue: id }]),
        context,
      );
      const shown = keyStepsOf(plan.steps).filter(({ heading }) => heading === undefined);
      expect(isRuleOff(shown[shown.length - 1]), id).toBe(false);
      return brokenJointsIn(shown);
    });
    expect((await Promise.all(faults)).flat()).toEqual([]);
  });

  test.each(LECTURE_EDITIONS)('%s has no jumps, with or without its optional slides', async (id) => {
    const { steps } = (await loadStoryPlan(id, language))!;
    expect(brokenJointsIn(steps)).toEqual([]);
    expect(brokenJointsIn(steps.filter(({ isOptional }) => !isOptional))).toEqual([]);
  });

  test('the check notices a missing slide', () => {
    expect(brokenJointsIn(core.filter(({ id }) => id !== 'tour-2-not-committed'))).toEqual([
      'tour-2-figure-8 → tour-2-own-term: another cluster, from its middle',
      'tour-2-figure-8 → tour-2-own-term: the rule returns unannounced',
    ]);
  });
});
