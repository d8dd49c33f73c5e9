/** A caption stays on screen while its step plays, so it has to agree with every event, not only the last frame. */
import { describe, expect, test } from 'vitest';
import { CHAPTERS } from '../../content/chapters/catalog';
import { isReadyLecture, LECTURE_EDITIONS, TOURS } from '../../content/tours/catalog';
import { LANGUAGES, type Language } from '../../i18n';
import { mainPathOf } from '../../steps/parts';
import { showsStage } from '../../steps/step';
import { expectGolden } from '../../testing/golden';
import { findUnmentionedEvents } from '../../testing/teaching/find-unmentioned-events';
import { type PlayedStep, playedStepsOf } from '../../testing/teaching/played-steps';
import { listEvents } from '../../testing/teaching/step-events';
import { loadReadyLecture } from './assemble-lecture';
import { loadTour } from './load-lesson';
import { loadStory } from './load-story';

/** A faithful Chinese caption has about two characters for each English word, so far fewer suggests an omission. */
const MIN_CHARACTERS_PER_WORD = 1.3;

describe.each([...TOURS.map(({ id }) => id), ...LECTURE_EDITIONS, 'bugs', 'failures', 'article'])('%s', (story) => {
  const stepsIn = async (language: string) =>
    playedStepsOf(
      (await (isReadyLecture(story) ? loadReadyLecture(language, story) : loadTour(language, story))).steps,
    );

  test.each(LANGUAGES)('in %s, each step keeps its events, and its caption mentions them', async (language) => {
    const steps = await stepsIn(language);
    expect(steps.flatMap((step) => findUnmentionedEvents(step, language))).toEqual([]);
    expectGolden(`events/${story}`, listEvents(steps));
  });

  test('no Chinese caption is much shorter than the English', async () => {
    expectFullChinese(await stepsIn('en'), await stepsIn('zh-CN'));
  });
});

describe.each(CHAPTERS)('the chapter $id', ({ id }) => {
  const stepsIn = async (language: Language) => (await loadStory(language, id))?.steps ?? [];

  test.each(LANGUAGES)('in %s, each caption mentions its events, even those of skipped asides', async (language) => {
    const all = await stepsIn(language);
    const played = [all, mainPathOf(all)].flatMap(playedStepsOf);
    // Only Raft's servers have the events that the check knows.
    const inRaft = played.filter(({ step }) => showsStage(step) && step.run.protocol === undefined);
    expect([...new Set(inRaft.flatMap((step) => findUnmentionedEvents(step, language)))]).toEqual([]);
  });

  test('no Chinese caption is much shorter than the English', async () => {
    expectFullChinese(playedStepsOf(await stepsIn('en')), playedStepsOf(await stepsIn('zh-CN')));
  });
});

function expectFullChinese(english: readonly PlayedStep[], chinese: readonly PlayedStep[]): void {
  const wordsIn = ({ step }: PlayedStep) => step.sentence.text.match(/[^ ]+/g)?.length ?? 0;
  const clipped = chinese.filter(
    ({ step }, i) => step.sentence.text.length < MIN_CHARACTERS_PER_WORD * wordsIn(english[i]),
  );
  const advice = 'Shorten these English captions, or add what they say to the Chinese';
  expect(
    clipped.map(({ id, step }) => `${id}: ${step.sentence.text}`),
    advice,
  ).toEqual([]);
}
