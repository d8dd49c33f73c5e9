/** Checks variants of every challenge: they must be solvable, fair, and safe, and have texts in all languages. */
import { describe, expect, test } from 'vitest';
import { RAFT_RULES } from '../../engine/raft';
import { simulateRun } from '../../engine/trace/trace-operations';
import { type ChallengeTexts, LANGUAGES, type Language, loadChallengeTexts } from '../../i18n';
import { findProtocolViolations } from '../../testing/runs/protocol-run-helpers';
import { challengeListTextsByLanguage, checkChallengeTexts } from '../../testing/teaching/check-challenge-texts';
import { CHAPTERS } from '../chapters';
import {
  CHALLENGE_TOPICS,
  CHALLENGES,
  type Challenge,
  type ChallengeInstance,
  challengeInstanceOf,
  findChallenge,
} from '.';

const VARIANTS = [1, 2, 3, 4, 5, 6];
const challenges = await Promise.all(CHALLENGES.map((entry) => entry.load()));
const words = new Map<Language, Readonly<Record<string, ChallengeTexts>>>();
for (const language of LANGUAGES) {
  const all = await Promise.all(CHALLENGE_TOPICS.map((topic) => loadChallengeTexts(language, topic)));
  words.set(language, Object.assign({}, ...all));
}

const checkOwn = ({ id }: Challenge, situation: ChallengeInstance): void =>
  checkChallengeTexts(id, situation, (language) => words.get(language)?.[id]);

for (const challenge of challenges) {
  describe(challenge.id, () => {
    const situations = VARIANTS.map((variant) => challengeInstanceOf(challenge, variant));

    test('every variant pauses before the decision, and has its answers among the choices', () => {
      for (const { run, instant, play, parts, rule } of situations) {
        expect(play.until).toBeGreaterThan(play.from);
        if (play.run === run) expect(play.from).toBe(instant);
        expect(parts.length).toBeGreaterThan(0);
        expect(new Set(parts.map(({ id }) => id)).size).toBe(parts.length);
        for (const { form, choices, answer } of parts) {
          expect(choices.length).toBeGreaterThan(1);
          expect(new Set(choices.map((choice) => JSON.stringify(choice))).size).toBe(choices.length);
          if (form === 'one') expect(answer).toHaveLength(1);
          expect(answer.every((place, i) => place < choices.length && (i === 0 || place > answer[i - 1]))).toBe(true);
        }
        if (rule === undefined) continue;
        expect(RAFT_RULES[rule]).toBeDefined();
        for (const language of LANGUAGES)
          expect(challengeListTextsByLanguage.get(language)?.ruleNames, 'name the rule in contents.ts').toHaveProperty(
            rule,
          );
      }
    });

    test('the variants and their answers differ', () => {
      const answers = situations.map(({ parts }) =>
        JSON.stringify(parts.map(({ choices, answer }) => answer.map((place) => choices[place]))),
      );
      expect(new Set(answers).size, 'the answer is always the same').toBeGreaterThan(1);
      expect(new Set(situations.map(({ run, instant }) => JSON.stringify([run, instant]))).size).toBeGreaterThan(4);
    });

    test('where requests are in sight, the servers that are asked after the pause are those that the question names', () => {
      if (!challenge.client) return;
      for (const { play } of situations) {
        const { clients } = simulateRun(play.run, play.until);
        const requests = clients.flatMap(({ recent, pending }) => [...recent, ...pending]);
        for (const { at, action } of play.run.actions) {
          if (action.type !== 'clientRequest' || action.to === null || at <= play.from || at > play.until) continue;
          expect(requests.find(({ operation }) => operation === action.operation)?.target).toBe(action.to);
        }
      }
    });

    test('no promise is broken, unless a rule is off and the question says so', async () => {
      for (const { run, play, ask = 'ask' } of situations) {
        const isOff = run.config.options.off.length > 0;
        if (!isOff) expect(await findProtocolViolations(play.run, play.until)).toEqual([]);
        const asked = (language: Language) => words.get(language)?.[challenge.id]?.ask[ask] ?? '';
        expect(asked('en').startsWith('With one rule disabled')).toBe(isOff);
        expect(asked('zh-CN').startsWith('有一条规则被关闭')).toBe(isOff);
      }
    });

    test('the suggested change leads to another run or instant', () => {
      for (const { run, instant, change } of situations) {
        expect(JSON.stringify([change.run, change.time])).not.toBe(JSON.stringify([run, instant]));
        expect(() => simulateRun(change.run, change.time)).not.toThrow();
      }
    });

    test('all texts exist in all languages, take their facts from the situation, and are short', () => {
      for (const situation of situations) checkOwn(challenge, situation);
    });
  });
}

test('every kind of question occurs, including all of the user study', () => {
  expect(CHALLENGES.map(({ kind }) => kind).sort((a, b) => a - b)).toEqual(CHALLENGES.map((_, i) => i + 1));
  expect(CHALLENGES.flatMap(({ study }) => study ?? []).sort()).toEqual([
    '1',
    '2',
    '3',
    '4',
    '5',
    '6a',
    '6b',
    '7',
    '8',
  ]);
});

test('challenges have titles in all languages, and every text belongs to a challenge', () => {
  for (const language of LANGUAGES) {
    const text = challengeListTextsByLanguage.get(language);
    expect(Object.keys(text?.titles ?? {}), 'titles in contents.ts, in the order of the catalogs').toEqual(
      CHALLENGES.map(({ id }) => id),
    );
    expect(Object.keys(words.get(language) ?? {}).sort()).toEqual(CHALLENGES.map(({ id }) => id).sort());
  }
});

test('every chapter ends with challenges that exist', () => {
  const named = CHAPTERS.flatMap(({ challenges }) => challenges);
  expect(named.filter((id) => findChallenge(id ?? '') === null)).toEqual([]);
});

test('the loop notices a text that is missing, and a placeholder without a fact', () => {
  const [challenge] = challenges;
  const situation = challengeInstanceOf(challenge, 1);
  expect(() => checkOwn(challenge, { ...situation, outcome: 'nonsense' })).toThrow();
  expect(() => checkOwn(challenge, { ...situation, facts: {} })).toThrow();
});
