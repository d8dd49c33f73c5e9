import { expect, test } from 'vitest';
import {
  challengeInstanceOf,
  EMPTY_CHALLENGE_PROGRESS,
  findChallenge,
  progressWithAnswer,
} from '../../lessons/challenges';
import type { SavedAnswers } from '../../lessons/challenges/challenge-progress';
import { currentSelfTest, mistakesToAskAgain, selfTest } from '../../lessons/challenges/self-test';
import { SELF_TESTS } from '../../lessons/challenges/variant-numbers';
import type { WorksheetItem } from '../../lessons/challenges/worksheet-items';
import { findChapter } from '../../lessons/chapters/catalogue';
import { CORE_CHALLENGE_IDS, CORE_TOPICS, coreTopicOf, exercisesOf } from '../../lessons/core-topics';
import { LEVEL_IDS } from '../../lessons/levels/level-ids';
import { TOURS } from '../../lessons/tours/catalogue';
import { CORE_CHAPTERS } from '../texts/syllabus';
import { nextStepOf } from './next-step';
import type { ReadingProgress } from './reading-progress';

const read = (chapters: number): ReadingProgress => ({
  last: CORE_CHAPTERS[chapters - 1]?.id ?? null,
  places: Object.fromEntries(
    CORE_CHAPTERS.slice(0, chapters).map(({ id, steps }) => [id, { cue: 'end', step: steps }]),
  ),
});

const answer = (answers: SavedAnswers, items: readonly WorksheetItem[], wrong: readonly string[] = []) =>
  items.reduce(
    (progress, { id, variant }) => progressWithAnswer(progress, `${id}.${variant}`, !wrong.includes(id), 'fair'),
    { ...EMPTY_CHALLENGE_PROGRESS, answers },
  ).answers;

test('the way leads through the tour, the chapters, a test and its mistakes to the other chapters', () => {
  expect(nextStepOf(read(0), {}).address).toBe('#story=tour');
  const touring = { last: 'tour', places: { tour: { cue: '7', step: 7 } } };
  expect(nextStepOf(touring, {}).address).toBe('#story=tour&cue=7');
  const toured = { last: 'tour', places: { tour: { cue: 'end', step: TOURS[0].steps } } };
  expect(nextStepOf(toured, {}).address).toBe('#story=replicated-state');
  expect(nextStepOf(read(2), {}).address).toBe('#story=terms-and-roles');
  const begun = { last: 'split-votes', places: { ...read(2).places, 'split-votes': { cue: 'tie', step: 6 } } };
  expect(nextStepOf(begun, {}).address).toBe('#story=split-votes&cue=tie');
  const core = read(CORE_CHAPTERS.length);
  expect(nextStepOf(core, {})).toMatchObject({ type: 'test', answered: 0 });
  expect(nextStepOf(core, answer({}, selfTest(0).slice(0, 4)))).toMatchObject({ type: 'test', answered: 4 });
  const tested = answer({}, selfTest(0), ['short-log', 'figure-8']);
  expect(nextStepOf(core, tested)).toMatchObject({ type: 'mistakes', count: 2 });
  expect(currentSelfTest(tested)).toEqual(selfTest(1));
  const once = answer(tested, mistakesToAskAgain(tested), ['figure-8']);
  expect(mistakesToAskAgain(once)).toEqual([{ id: 'figure-8', variant: 2 }]);
  expect(nextStepOf(core, answer(once, mistakesToAskAgain(once))).address).toBe('#story=leader-crashes');
});

test('a test that was finished with near-tie in it stays finished', () => {
  const former = selfTest(0).map((item) => (item.id === 'forgotten-vote' ? { ...item, id: 'near-tie' } : item));
  expect(currentSelfTest(answer({}, former))).toEqual(selfTest(1));
});

test('each test has ten different questions on all topics, and three tests meet every challenge', () => {
  for (let number = 0; number < SELF_TESTS; number++) {
    const ids = new Set(selfTest(number).map(({ id }) => id));
    expect(ids.size).toBe(10);
    expect(new Set([...ids].map(coreTopicOf))).toEqual(new Set(CORE_TOPICS));
  }
  expect(new Set([0, 1, 2].flatMap(selfTest).map(({ id }) => id))).toEqual(new Set(CORE_CHALLENGE_IDS));
});

test('each challenge of the test and each level of the core stands at one chapter of the path', () => {
  const all = CORE_CHAPTERS.map(({ id }) => exercisesOf(id));
  const challenges = all.flatMap((exercises) => exercises.challenges);
  expect(challenges.filter((id) => CORE_CHALLENGE_IDS.includes(id)).sort()).toEqual([...CORE_CHALLENGE_IDS].sort());
  expect(all.flatMap(({ levels }) => levels).sort()).toEqual(LEVEL_IDS.filter((id) => id !== 'members').sort());
});

test('the topics have the core chapters in order', () => {
  expect(CORE_TOPICS.flatMap(({ chapters }) => chapters)).toEqual(CORE_CHAPTERS.map(({ id }) => id));
});

test.each(CORE_TOPICS.flatMap(({ challenges }) => Object.entries(challenges)))(
  '%s is taught at a step of the core, and needs neither an extension of Raft nor luck',
  async (id, { chapter, cue }) => {
    const loaded = await findChapter(chapter)?.load();
    expect(loaded?.chapter.acts.flatMap(({ cues }) => cues.map((one) => one.id))).toContain(cue);
    const challenge = await findChallenge(id)?.load();
    for (const variant of [97, 98, 99]) {
      const options = challenge && challengeInstanceOf(challenge, variant).play.run.config.options;
      expect(challenge && challengeInstanceOf(challenge, variant).needsLuck).toBeFalsy();
      expect(options).toMatchObject({ preVote: false, checkQuorum: false });
    }
  },
);
