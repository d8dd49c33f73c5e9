import { expect, test } from 'vitest';
import {
  challengeInstanceOf,
  EMPTY_CHALLENGE_PROGRESS,
  findChallenge,
  progressWithAnswer,
} from '../../content/challenges';
import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { currentSelfTest, finishedSelfTests, selfTest } from '../../content/challenges/self-test';
import { SELF_TESTS } from '../../content/challenges/variant-numbers';
import { parseWorksheet, type WorksheetItem } from '../../content/challenges/worksheet-items';
import { CORE_CHALLENGE_IDS, CORE_TOPICS, coreTopicOf, TOUR_EXERCISES } from '../../content/core-topics';
import { STEP_COUNTS } from '../../content/step-counts';
import { TOURS } from '../../content/tours/catalogue';
import { loadStory } from '../chapter/load-story';
import { nextStepOf } from './next-step';
import type { ReadingProgress } from './reading-progress';

const read = (tours: number): ReadingProgress => ({
  last: TOURS[tours - 1]?.id ?? null,
  places: Object.fromEntries(TOURS.slice(0, tours).map(({ id }) => [id, { cue: 'end', step: STEP_COUNTS[id].steps }])),
});

const answer = (answers: SavedAnswers, items: readonly WorksheetItem[], wrong: readonly string[] = []) =>
  items.reduce(
    (progress, { id, variant }) => progressWithAnswer(progress, `${id}.${variant}`, !wrong.includes(id), 'fair'),
    { ...EMPTY_CHALLENGE_PROGRESS, answers },
  ).answers;

const readUpTo = ({ places }: ReadingProgress, id: string, stepId: string): ReadingProgress => ({
  last: id,
  places: { ...places, [id]: { cue: stepId, step: 6 } },
});

test('the way leads through the tours and a test to further chapters', () => {
  expect([0, 1, 2].map((tours) => nextStepOf(read(tours), {}).address)).toEqual([
    '#story=tour',
    '#story=tour-2',
    '#story=tour-3',
  ]);
  const all = read(3);
  expect(nextStepOf(all, {})).toMatchObject({ type: 'test', answered: 0 });
  expect(nextStepOf(all, answer({}, selfTest(0, {}).slice(0, 4)))).toMatchObject({ type: 'test', answered: 4 });
  const tested = answer({}, selfTest(0, {}), ['long-log', 'stale-read']);
  expect(currentSelfTest(tested)).toEqual(selfTest(1, {}));
  expect(nextStepOf(all, tested).address).toBe('#story=leader-crashes');
});

test('a chapter goes on where it was left, unless it was looked up from a tour', () => {
  expect(nextStepOf(readUpTo(read(1), 'split-votes', 'tie'), {}).address).toBe('#story=split-votes&cue=tie');
  const touring = readUpTo(read(1), 'tour-2', 'alone');
  expect(nextStepOf(readUpTo(touring, 'split-votes', 'tie'), {}).address).toBe('#story=tour-2&cue=alone');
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

test.each(TOURS)('$id teaches its exercises', ({ id }) => {
  const teachers = TOUR_EXERCISES[id].challenges.map((one) => coreTopicOf(one)?.challenges[one].chapter);
  expect(new Set(teachers)).toEqual(new Set([id]));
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
