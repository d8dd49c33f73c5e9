import { range } from 'd3';
import { expect, test } from 'vitest';
import {
  challengeInstanceOf,
  EMPTY_CHALLENGE_PROGRESS,
  findChallenge,
  progressWithAnswer,
} from '../../content/challenges';
import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { SELF_TESTS } from '../../content/challenges/variant-numbers';
import { parseWorksheet, type WorksheetItem } from '../../content/challenges/worksheet-items';
import { CORE_CHALLENGE_IDS, CORE_TOPICS, coreTopicOf } from '../../content/core-topics';
import { COURSE } from '../../content/course';
import { loadStory } from '../chapter/load-story';
import { nextStepOf } from './next-step';
import { currentSelfTest, finishedSelfTests, selfTest } from './self-test';

const answer = (answers: SavedAnswers, items: readonly WorksheetItem[], wrong: readonly string[] = []) =>
  items.reduce(
    (progress, { id, variant }) => progressWithAnswer(progress, `${id}.${variant}`, !wrong.includes(id), 'fair'),
    { ...EMPTY_CHALLENGE_PROGRESS, answers },
  ).answers;

/** The URL of the next step, given the numbers of the finished parts and where the reader stopped (latest last). */
function next(numbers: readonly number[], stops: readonly string[], answers: SavedAnswers = {}): string {
  const places = stops.map((stop) => stop.split('/'));
  return nextStepOf({
    answers,
    reading: {
      last: places.at(-1)?.[0] ?? null,
      places: Object.fromEntries(places.map(([id, cue]) => [id, { cue, step: 2 }])),
    },
    practice: { read: Object.fromEntries(numbers.map((n) => [COURSE[n - 1].key, 0])), attempts: {}, explanations: {} },
  }).address;
}

test('the path leads through the parts, the test, and its mistakes to the puzzles', () => {
  expect(next([], [])).toBe('#story=tour');
  expect(next([1], ['tour/timer'])).toBe('#story=tour&cue=timer');
  expect(next(range(1, 8), ['tour/end'])).toBe('#story=tour-2&cue=entries');
  expect(next(range(1, 10), ['tour/end', 'tour-2/index'])).toBe('#story=tour-2&cue=repair');
  expect(next(range(1, 20), ['tour-3/end'])).toBe('#quiz=core');
  expect(next(range(1, 20), ['tour-3/end'], answer({}, selfTest(0, {}).slice(0, 4)))).toBe('#quiz=core');
  const tested = answer({}, selfTest(0, {}), ['long-log', 'stale-read']);
  expect(currentSelfTest(tested)).toEqual(selfTest(1, {}));
  const afterReview = (...ids: string[]) =>
    next(
      range(1, 20),
      ['tour-3/end'],
      answer(
        tested,
        selfTest(0, {}).filter(({ id }) => ids.includes(id)),
      ),
    );
  expect(afterReview()).toMatch(/^#quiz=four-or-five\.99,.*&review=long-log$/);
  expect(afterReview('long-log')).toMatch(/&review=stale-read$/);
  expect(afterReview('long-log', 'stale-read')).toBe('#practice&kind=puzzle');
  expect(next(range(2, 20), ['tour-3/end'], tested)).toBe('#story=tour&cue=server');
});

test('looking up a chapter doesn’t change the reader’s place in the course', () => {
  expect(next(range(1, 8), ['tour/end', 'tour-2/alone', 'split-votes/tie'])).toBe('#story=tour-2&cue=alone');
});

test('a test of an earlier version goes on if it was begun, and stays finished', () => {
  const ids =
    'four-or-five,first-candidate,whose-answer,short-log,healing,forgotten-vote,legal-logs,figure-8,wrong-next-index,silent-leader';
  const former = (text: string) => parseWorksheet(text).map(({ id }) => ({ id, variant: 99 }));
  expect(currentSelfTest(answer({}, former(ids).slice(0, 2)))).toEqual(former(ids));
  for (const text of [ids, ids.replace('forgotten-vote', 'near-tie')]) {
    const answers = answer({}, former(text));
    expect(selfTest(0, answers)).toEqual(former(text));
    expect(currentSelfTest(answers)).toEqual(selfTest(1, {}));
  }
});

test('so does a test from before the remedies were asked', () => {
  const text =
    'four-or-five.99,long-log.99,healing.99,twice.98,wrong-next-index.99,figure-8.98,forgotten-vote.99,stale-read.96,silent-leader.99,snapshot-gap.99';
  const ten = parseWorksheet(text);
  expect(selfTest(0, answer({}, ten))).toEqual(ten);
  expect(finishedSelfTests(answer({}, ten))).toBe(1);
  expect(currentSelfTest(answer({}, ten.slice(0, 3)))).toEqual(ten);
  expect(currentSelfTest(answer({}, ten))).toEqual(selfTest(1, {}));
});

test('each test has ten new questions on all topics, and six tests meet every challenge', () => {
  let answers: SavedAnswers = {};
  for (let number = 0; number < SELF_TESTS; number++) {
    const items = currentSelfTest(answers);
    answers = answer(answers, items);
    expect(Object.keys(answers)).toHaveLength(10 * finishedSelfTests(answers));
    expect(new Set(items.map(({ id }) => coreTopicOf(id)))).toEqual(new Set(CORE_TOPICS));
  }
  expect(finishedSelfTests(answers)).toBe(SELF_TESTS);
  const met = [0, 1, 2, 3, 4, 5].flatMap((number) => selfTest(number, {})).map(({ id }) => id);
  expect(new Set(met)).toEqual(new Set(CORE_CHALLENGE_IDS));
});

test.each(CORE_TOPICS.flatMap(({ challenges }) => Object.entries(challenges)))(
  '%s is taught at a step of a tour, and needs neither an extension of Raft nor luck',
  async (id, { chapter, stepId }) => {
    expect((await loadStory('en', chapter))?.steps.map((step) => step.id)).toContain(stepId);
    const challenge = await findChallenge(id)?.load();
    const asked = [0, 1, 2, 3, 4, 5].flatMap((number) => selfTest(number, {})).filter((item) => item.id === id);
    for (const { variant } of asked) {
      const instance = challenge && challengeInstanceOf(challenge, variant);
      expect(instance?.needsLuck).toBeFalsy();
      expect(instance?.play.run.config.options).toMatchObject({ preVote: false, checkQuorum: false });
    }
  },
);
