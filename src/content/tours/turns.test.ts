/** Plays every option of every turn, and checks its sentence against the cluster. */
import { describe, expect, test } from 'vitest';
import type { Run } from '../../engine/sim';
import { partsOf } from '../../steps/parts';
import { stepsOfLesson } from '../../steps/scenario-steps';
import type { Step, StepPair } from '../../steps/step';
import { readingMinutesOf } from '../../store/texts/syllabus';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { type Claim, factsAt, tourText, withChineseWords } from '../../testing/teaching/tour-helpers';
import { STEP_COUNTS } from '../step-counts';
import { TOURS } from './catalogue';

const LOST = 'leaderCompleteness';
const OVERWRITTEN = 'leaderCompleteness stateMachineSafety';

/** For the first and the second case of each turn: what the sentence of each option says. */
const CLAIMS: Readonly<Record<string, readonly [first: readonly Claim[], second: readonly Claim[]]>> = {
  lacks: [
    [
      { roles: 'down f3 l3', words: 'tea milk / tea cake / tea cake', broken: LOST },
      { roles: 'down f3 c3', votes: '1 - 3' },
    ],
    [
      { roles: 'f2 down l2', words: 'tea jam / tea jam / tea jam' },
      { roles: 'f2 down c2', flying: '' },
    ],
  ],
  'turn-commit': [
    [
      { terms: '11 11 11 1 1', commits: '2 1 1 0 0', answers: 'tea' },
      { commits: '1 1 1 0 0', answers: '?', flying: '' },
    ],
    [
      { roles: 'down f2 l2 f2 f2', terms: '111 112 112 112 112', answers: 'tea / ?', broken: LOST },
      { terms: '111 111 111 111 111', answers: 'tea / ' },
    ],
  ],
  'turn-append': [
    [
      { terms: '1133 1133 112', answers: 'tea' },
      { terms: '1133 113 112', commits: '2 1 0', answers: '?' },
    ],
    [{ values: 'cake cake tea', commits: '2 2 2', broken: 'logMatching' }, { terms: '122 122 1' }],
  ],
  'turn-delete': [
    [
      { roles: 'down f4 l4', words: 'milk jam tea / milk jam / milk jam cake honey', answers: 'tea', broken: LOST },
      { words: 'milk jam tea / milk jam / milk jam tea' },
      { words: 'milk jam tea / milk jam / milk tea', values: 'jam - tea', commits: '2 0 2' },
    ],
    [
      { terms: '111 111 1', flying: '' },
      { roles: 'down l2 f2', words: 'jam cake tea / jam cake / jam', broken: LOST },
    ],
  ],
  'turn-vote': [
    [
      { roles: 'down l3 f3', terms: '12 12 12' },
      { roles: 'down c3 f3', terms: '12 12 1111', flying: '' },
    ],
    [
      { words: 'milk jam tea / milk jam cake / milk jam cake', broken: LOST },
      { roles: 'down c3 f3', terms: '122 12 122' },
    ],
  ],
  'turn-count': [
    [
      { terms: '124 124 13', commits: '3 1 0', answers: 'tea' },
      { commits: '1 1 0', answers: '?', flying: '' },
    ],
    [
      { roles: 'down f5 f5 down l5', terms: '12 13 13 1 13', broken: LOST },
      { terms: '12 12 12 1 13', commits: '1 1 1 0 0' },
    ],
  ],
  'turn-late': [
    [
      { words: 'milk tea / milk cake / milk cake', answers: 'tea / cake', broken: OVERWRITTEN },
      { roles: 'f2 f2 l2', answers: '? / ' },
    ],
    [
      { terms: '11 11 1', roles: 'f2 f2 c2', flying: '' },
      { terms: '11 1 1', roles: 'l1 f1 c2', answers: '?' },
    ],
  ],
  'turn-save': [
    [
      { roles: 'f2 f2 l2', terms: '11 1 1', answers: '?' },
      { roles: 'l1 f1 l2', terms: '11 11 1', answers: 'tea', broken: LOST },
    ],
    [
      { roles: 'l2 f2 l2', broken: 'electionSafety' },
      { roles: 'l2 f2 c2', votes: '1 1 3' },
    ],
  ],
  'turn-retry': [
    [
      { words: 'jam tea / jam tea jam / jam tea jam', values: '- jam tea' },
      { commits: '0 3 2', values: '- tea tea', answers: 'tea / jam' },
    ],
    [
      { commits: '4 3 3', values: 'honey honey honey', answers: 'cake tea / honey' },
      { commits: '4 3 3', values: 'tea honey honey' },
    ],
  ],
  'turn-read': [
    [
      { answers: 'tea / jam', broken: 'linearizability' },
      { roles: 'f2 f2 l2', answers: 'tea / ?' },
    ],
    [{ answers: 'tea' }, { answers: '?', flying: '' }],
  ],
  'turn-timeout': [
    [{ roles: 'down c8 c8' }, { roles: 'down l2 f2' }, { roles: 'down f1 f1' }],
    [{ roles: 'down c4 c4', votes: '1 2 3' }, { roles: 'down l2 f2' }],
  ],
  'turn-snapshot': [
    [
      { snapshots: '2 - -', terms: '112 112 112' },
      { snapshots: '3 - -', values: 'jam cake tea', broken: OVERWRITTEN },
    ],
    [
      { snapshots: '- - 3', terms: '1111 1111 1111' },
      { snapshots: '- - -', terms: '1111 1111 1111' },
    ],
  ],
  'turn-members': [
    [
      { roles: 'l3 l2 f3 f3 f3', commits: '0 2 1 1 1', terms: '11 12 11 1 11', broken: LOST },
      { terms: '11 122 122 122 11', commits: '0 3 2 2 1' },
    ],
    [
      { terms: '11 1 111 11 1', commits: '1 0 2 1 0' },
      { commits: '1 0 1 1 0', flying: '' },
    ],
  ],
};

const factsOf = ({ run, time }: Step) => factsAt(run as Run, time);

/** The question and the outcome of each option. */
function optionsOf([asking, answer]: StepPair) {
  const { options = [], turn } = asking.question ?? {};
  const pairWith = (outcome: Step) => [{ ...asking, run: outcome.run }, outcome];
  return options.map(({ correct }, i) => ({ correct, pair: pairWith(turn?.detours[i] ?? answer) }));
}

function casesIn(steps: readonly Step[]) {
  return steps.flatMap((step, i) => {
    const turn = step.question?.turn;
    const first: StepPair = [step, steps[i + 1]];
    return turn ? { id: step.id, cases: turn.secondCase ? [first, turn.secondCase] : [first] } : [];
  });
}

const toursIn = (language: string) => TOURS.map(({ id }) => stepsOfLesson(lessonOrThrow(tourText(id, language))));
const TOLD = { en: toursIn('en'), zh: toursIn('zh') };

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  const turns = TOLD[language].flatMap(casesIn);
  const worded = (claim: Claim): Claim =>
    language === 'zh' ? JSON.parse(withChineseWords(JSON.stringify(claim))) : claim;

  test.each(turns)('each option of $id ends as its sentence says', ({ id, cases }) => {
    const ends = cases.map((one) => optionsOf(one).map(({ pair: [, outcome] }) => factsOf(outcome)));
    expect(ends).toMatchObject(CLAIMS[id].map((claims) => claims.map((claim) => ({ broken: '', ...worded(claim) }))));
  });

  test.each(turns)('the options of $id begin alike, and quote only words that the cluster has', ({ cases }) => {
    for (const one of cases) {
      for (const { correct, pair } of optionsOf(one)) {
        const [before, after] = pair.map(factsOf);
        expect(before).toEqual(factsOf(one[0]));
        if (correct) expect(after.broken).toBe('');
        for (const { sentence } of pair) {
          expect(sentence.text.split(' ').length, sentence.text).toBeLessThanOrEqual(15);
          for (const [word] of sentence.text.matchAll(/(?<=“)(?!done|完成)[^”]+/g))
            expect(`${before.words} ${after.words}`, sentence.text).toContain(word);
        }
      }
    }
  });
});

test('each part of the later tours ends with a turn', () => {
  for (const { title, steps } of TOLD.en.slice(1).flatMap(partsOf))
    expect(steps.filter(({ id }) => id !== 'end').at(-2)?.question?.turn, title).toBeDefined();
  expect(TOLD.en.map((steps) => casesIn(steps).length)).toEqual(TOURS.map(({ id }) => STEP_COUNTS[id].turns));
  expect(TOLD.en.flatMap(casesIn).map(({ id }) => id)).toEqual(Object.keys(CLAIMS));
});

test.each([0, 1])('no habit gets more than two thirds right in case %i', (place) => {
  const questions = TOLD.en.flatMap(casesIn).map(({ cases }) => cases[place][0].question?.options ?? []);
  const shareOf = (asked: typeof questions, pick: (options: (typeof questions)[0]) => number) =>
    asked.filter((options) => options.at(pick(options))?.correct).length / asked.length;
  const yesOrNo = questions.filter((options) => options.map(({ text }) => text).join() === 'Yes,No');
  const shares = [
    shareOf(questions, () => 0),
    shareOf(questions, () => -1),
    shareOf(yesOrNo, () => 0),
    shareOf(yesOrNo, () => 1),
  ];
  expect(Math.max(...shares)).toBeLessThanOrEqual(2 / 3);
});

test('with their turns, the first tour takes ten minutes, and all take 55 at most', () => {
  const minutes = TOURS.map(readingMinutesOf);
  expect(minutes[0]).toBe(10);
  expect(minutes.reduce((sum, one) => sum + one)).toBeLessThanOrEqual(55);
});
