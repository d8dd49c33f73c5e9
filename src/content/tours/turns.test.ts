/** Plays every option of every question, and checks its caption against the cluster. */
import { describe, expect, test } from 'vitest';
import type { Run } from '../../engine/sim';
import { partsOf } from '../../steps/parts';
import { stepsOfLesson } from '../../steps/scenario-steps';
import type { Step, StepPair } from '../../steps/step';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { type Claim, factsAt, tourText, withChineseWords } from '../../testing/teaching/tour-helpers';
import { PROOF } from '../proof';
import { TOURS } from './catalog';

const LOST = 'leaderCompleteness';
const OVERWRITTEN = 'leaderCompleteness stateMachineSafety';

/** For each question, what each option's caption claims. */
const CLAIMS: Readonly<Record<string, readonly Claim[]>> = {
  lacks: [
    { roles: 'down f3 l3', words: 'tea milk / tea cake / tea cake', broken: LOST },
    { roles: 'down f3 c3', votes: '1 - 3' },
  ],
  'lacks-2': [
    { roles: 'f2 down l2', words: 'tea jam / tea jam / tea jam' },
    { roles: 'f2 down c2', flying: '' },
  ],
  'turn-commit': [
    { terms: '11 11 11 1 1', commits: '2 1 1 0 0', answers: 'tea' },
    { commits: '1 1 1 0 0', answers: '?', flying: '' },
  ],
  'turn-commit-2': [
    { roles: 'down f2 l2 f2 f2', terms: '111 112 112 112 112', answers: 'tea / ?', broken: LOST },
    { terms: '111 111 11 11 11', commits: '2 2 2 2 2', answers: '? / ' },
  ],
  'turn-append': [
    { values: 'cake cake honey', commits: '3 3 3', broken: 'logMatching stateMachineSafety' },
    { terms: '1133 1133 112' },
  ],
  'turn-append-2': [
    { values: 'tea cake cake', commits: '2 2 2', broken: 'logMatching stateMachineSafety' },
    { terms: '1 111 11' },
  ],
  'turn-delete': [
    { roles: 'down f4 l4', words: 'milk jam tea / milk jam / milk jam cake honey', answers: 'tea', broken: LOST },
    { words: 'milk jam tea / milk jam / milk jam tea' },
    {
      words: 'milk jam tea / milk jam / milk tea',
      values: 'jam - tea',
      commits: '2 0 2',
      broken: 'stateMachineSafety',
    },
  ],
  'turn-delete-2': [
    { roles: 'down l2 f2', words: 'jam cake tea / jam cake / jam', broken: LOST },
    { terms: '111 111 1', flying: '' },
  ],
  'turn-vote': [
    { roles: 'down l3 f3', terms: '12 12 12' },
    { roles: 'down c3 f3', terms: '12 12 1111', flying: '' },
  ],
  'turn-vote-2': [
    { roles: 'f3 down l3', terms: '12 12 12' },
    { roles: 'f3 down c3', flying: '' },
  ],
  'turn-vote-3': [
    { terms: '1222 1222 13', answers: 'tea', broken: LOST },
    { roles: 'c5 f5 down', terms: '1222 13 13' },
  ],
  'turn-count': [
    { terms: '12 12 12 1 13', commits: '1 1 1 0 0' },
    { roles: 'down f5 f5 down l5', terms: '12 13 13 1 13', broken: LOST },
  ],
  'turn-count-2': [
    { commits: '1 1 0', answers: '?', flying: '' },
    { terms: '124 124 13', commits: '3 1 0', answers: 'tea' },
  ],
  'same-last-term': [
    {
      roles: 'l2 f2 f3 l3 f3',
      words: 'milk tea jam / milk tea / milk tea / milk jam / milk',
      broken: `logMatching stateMachineSafety ${LOST}`,
    },
    { terms: '122 12 12 122 1' },
  ],
  'turn-late': [
    { words: 'milk tea / milk cake / milk cake', answers: 'tea / ?', broken: LOST },
    { roles: 'f2 f2 l2', answers: '? / ' },
  ],
  'turn-late-2': [
    { terms: '11 11 1', roles: 'f2 f2 c2', flying: '' },
    { terms: '11 1 1', roles: 'l1 f1 c2', answers: '?' },
  ],
  'turn-save': [
    { roles: 'f2 f2 l2', terms: '11 1 1', answers: '? / ' },
    { roles: 'l1 f2 l2', terms: '11 12 12', answers: 'tea / ?', broken: LOST },
  ],
  'turn-save-2': [
    { roles: 'l2 f2 c2', votes: '1 1 3' },
    { roles: 'l2 f2 l2', broken: 'electionSafety' },
  ],
  'turn-retry': [
    { words: 'jam tea / jam tea jam / jam tea jam', values: '- jam tea' },
    { commits: '0 3 2', values: '- tea tea', answers: 'tea / jam' },
  ],
  'turn-retry-2': [
    { commits: '4 3 3', values: 'honey honey honey', answers: 'cake tea / honey' },
    { commits: '4 3 3', values: 'tea honey honey' },
  ],
  'turn-read': [
    { roles: 'f2 f2 l2', answers: 'tea / ?' },
    { answers: 'tea / jam', broken: 'linearizability' },
  ],
  'turn-read-2': [{ answers: '?', flying: '' }, { answers: 'tea' }],
  'turn-timeout': [{ roles: 'down c8 c8' }, { roles: 'down l2 f2' }, { roles: 'down f1 f1' }],
  'turn-timeout-2': [{ roles: 'down c4 c4', votes: '1 2 3' }, { roles: 'down l2 f2' }],
  'turn-snapshot': [
    { snapshots: '2 - -', terms: '112 112 112' },
    { snapshots: '3 - -', values: 'jam cake tea', broken: OVERWRITTEN },
  ],
  'turn-snapshot-2': [
    { snapshots: '- - 3', terms: '1111 111 1111', answers: 'tea' },
    { roles: 'l1 down down', answers: '?' },
  ],
  'turn-members': [
    { terms: '12 12 1 111 111', commits: '3 1 1 2 2', broken: LOST },
    { terms: '111 11 1 11 11', commits: '2 1 0 1 1' },
    { terms: '11 11 1 11 11', commits: '1 1 0 1 1', flying: '' },
  ],
  'turn-members-2': [
    { members: '12345 12345 12345 12345 12345', commits: '2 2 3 2 2' },
    { terms: '12 12 12 111 111', commits: '1 1 3 1 1', broken: LOST },
  ],
  'turn-members-3': [
    { roles: 'l3 l2 f3 f3 f3', commits: '0 2 1 1 1', terms: '11 12 11 1 11', broken: LOST },
    { terms: '11 122 122 122 11', commits: '0 3 2 2 1' },
  ],
  'turn-members-4': [
    { roles: 'f1 f1 f1 f1', members: '1234 134 1234 1234', flying: '' },
    { roles: 'f1 f1 f1 f1', members: '134 134 134 134', commits: '1 2 1 1' },
  ],
  'new-term': [
    { roles: 'down f3 l3', votes: '1 3 3' },
    { roles: 'down f3 c3', flying: '' },
  ],
  fits: [
    { terms: '1133 113 1133', answers: 'tea' },
    { terms: '1133 113 113', answers: '?' },
  ],
  'nothing-new': [{ answers: '?' }, { roles: 'l1 f1 down', answers: 'tea' }],
  'new-number': [
    { commits: '0 3 2', values: '- jam tea' },
    { commits: '0 2 2', values: '- tea tea', flying: '' },
  ],
  'both-lists': [{ commits: '2 1 1 1 1' }, { commits: '1 1 1 1 1', flying: '' }],
};

const factsOf = ({ run, time }: Step) => factsAt(run as Run, time);

/** The question and the outcome of each option. */
function optionsOf([asking, answer]: StepPair) {
  const { options = [], turn } = asking.question ?? {};
  const pairWith = (outcome: Step) => [{ ...asking, run: outcome.run }, outcome];
  return options.map(({ correct }, i) => ({ correct, pair: pairWith(turn?.detours[i] ?? answer) }));
}

const casesIn = (steps: readonly Step[]) =>
  steps.flatMap((step, i) => (step.question?.turn ? { id: step.id, asked: [step, steps[i + 1]] as StepPair } : []));

/** The steps of each tour, followed by those of the practice cases. */
const toursIn = (language: string) =>
  [...TOURS.map(({ id }) => id), 'practice'].map((id) => stepsOfLesson(lessonOrThrow(tourText(id, language))));
const TOLD = { en: toursIn('en'), zh: toursIn('zh') };

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  const turns = TOLD[language].flatMap(casesIn);
  const worded = (claim: Claim): Claim =>
    language === 'zh' ? JSON.parse(withChineseWords(JSON.stringify(claim))) : claim;

  test.each(turns)('each option of $id ends as its sentence says', ({ id, asked }) => {
    const ends = optionsOf(asked).map(({ pair: [, outcome] }) => factsOf(outcome));
    expect(ends).toMatchObject(CLAIMS[id].map((claim) => ({ broken: '', ...worded(claim) })));
  });

  test.each(turns)('the options of $id begin alike, and quote only words that the cluster has', ({ asked }) => {
    for (const { correct, pair } of optionsOf(asked)) {
      const [before, after] = pair.map(factsOf);
      expect(before).toEqual(factsOf(asked[0]));
      if (correct) expect(after.broken).toBe('');
      for (const { sentence } of pair) {
        expect(sentence.text.length, sentence.text).toBeLessThanOrEqual(140);
        for (const [word] of sentence.text.matchAll(/(?<=“)(?!done|完成)[^”]+/g))
          expect(`${before.words} ${after.words}`, sentence.text).toContain(word);
      }
    }
  });
});

test('each part of the later tours ends with its turns, and everybody gets at least two', () => {
  const inProof: readonly string[] = Object.values(PROOF.ways).flat();
  for (const { title, steps } of TOLD.en.slice(1).flatMap(partsOf)) {
    // The proof also asks along the way.
    const told = steps.filter(({ id }) => id !== 'end' && !inProof.includes(id));
    const turns = told.filter(({ question }) => question?.turn);
    expect(turns.length, title).toBeGreaterThanOrEqual(2);
    expect(told.indexOf(turns[0]), title).toBe(told.length - 2 * turns.length);
  }
  expect(TOLD.en.flatMap(casesIn).map(({ id }) => id)).toEqual(Object.keys(CLAIMS));
});

test('in the later tours, a reader who decides for a server sees only what it knows', () => {
  const asking = TOLD.en
    .slice(1)
    .flatMap(casesIn)
    .map(({ asked: [step] }) => step);
  expect(asking.filter(({ picture }) => picture?.you && !picture.isVeiled).map(({ id }) => id)).toEqual([]);
});
