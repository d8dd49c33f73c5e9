/**
 * Checks that a student who knows the tours can answer the self-test questions in `STUDENTS` from just the paused
 * picture and the question.
 */
import { expect, test } from 'vitest';
import {
  type AnswerChoice,
  challengeInstanceOf,
  findChallenge,
  MAX_CHALLENGE_VARIANTS,
} from '../../content/challenges';
import { runningElectionTimers, runStateAt } from '../../content/challenges/run-queries';
import { SELF_TESTS } from '../../content/challenges/variant-numbers';
import type { ClusterAtStep } from '../../content/chapters';
import type { Run } from '../../engine/sim';
import { selfTest } from './self-test';

type Answers = Readonly<Record<string, number | string>>;
/** @param told returns a number or a server that the question mentions */
type Student = (seen: ClusterAtStep, told: (name: string) => number, run: Run) => Answers;

const yesOrNo = (is: boolean) => (is ? 'yes' : 'no');

function votesFor(seen: ClusterAtStep, candidate: number): number {
  const own = seen.server(candidate).log;
  return runningElectionTimers(seen)
    .map(({ id }) => seen.server(id).log)
    .filter(({ term, index }) => own.term > term || (own.term === term && own.index >= index)).length;
}

const firstWhoCanWin = (seen: ClusterAtStep) =>
  runningElectionTimers(seen).filter(({ id }) => votesFor(seen, id) >= seen.majority)[0].id;

const STUDENTS: Readonly<Record<string, Student>> = {
  'four-or-five': (seen, told) => ({ crashes: told('all') - seen.majority }),
  'first-candidate': (seen) => {
    const [{ id }] = runningElectionTimers(seen);
    return { first: id, wins: yesOrNo(votesFor(seen, id) >= seen.majority) };
  },
  'short-log': (seen, told) => {
    const votes = votesFor(seen, told('stale'));
    return { votes, leader: votes >= seen.majority ? told('stale') : firstWhoCanWin(seen) };
  },
  'long-log': (seen, told) => {
    const votes = votesFor(seen, told('candidate'));
    return { votes, wins: yesOrNo(votes >= seen.majority) };
  },
  'lost-tail': (seen) => {
    const leader = firstWhoCanWin(seen);
    return { leader, survives: yesOrNo(seen.log(leader).length >= 3) };
  },
  'forgotten-vote': (seen, told) => {
    const votes = seen.cluster.hosts.filter(({ server }) => server.votedFor === null).length;
    return { votes, leaders: votes >= seen.majority ? 2 : told('term') };
  },
  'deposed-leader': (seen, told) => ({ commits: yesOrNo(told('replies') + 1 >= seen.majority) }),
  'silent-leader': (seen, told, { config }) => {
    const { length } = seen.log(told('next'));
    return { quiet: config.options.noop ? length : told('own'), after: length + 1 };
  },
  'same-number': (seen, told) => {
    const hasFirstTry = seen.log(told('leader')).length === 4;
    return { value: `x=${told(hasFirstTry ? 'other' : 'own')}` };
  },
  'safe-read': (seen, told) => {
    const { log, currentTerm } = seen.server(told('leader'));
    return { read: told('side') < seen.majority ? 'majority' : log.term === currentTerm ? 'answers' : 'ownTerm' };
  },
  'slow-votes': (_, told) => ({ wins: yesOrNo(told('broadcast') < told('min')) }),
  'wrong-next-index': (seen, told) => {
    const [own, theirs] = [seen.log(told('leader')), seen.log(told('follower'))];
    const common = theirs.filter((term, i) => own[i] === term).length;
    return { refusals: Math.max(0, told('nextIndex') - 1 - common), deletes: yesOrNo(theirs.length > common) };
  },
};

const valueOfChoice = (choice: AnswerChoice) =>
  'id' in choice ? choice.id : 'value' in choice ? choice.value : 'text' in choice ? choice.text : null;

async function ask(student: Student, id: string, variant: number) {
  const challenge = await findChallenge(id)?.load();
  if (challenge === undefined) throw new Error(`There is no challenge ${id}.`);
  const { run, instant, facts, parts } = challengeInstanceOf(challenge, variant);
  const told = (name: string) => Number(/\d+/.exec(JSON.stringify(facts[name]))?.[0]);
  const right = Object.fromEntries(parts.map((part) => [part.id, valueOfChoice(part.choices[part.answer[0]])]));
  return { right, given: student(runStateAt(run as Run, instant), told, run as Run) };
}

test.each(Object.entries(STUDENTS))('%s', async (id, student) => {
  for (let variant = MAX_CHALLENGE_VARIANTS - SELF_TESTS + 1; variant <= MAX_CHALLENGE_VARIANTS; variant++) {
    const { right, given } = await ask(student, id, variant);
    expect(right, `variant ${variant}`).toMatchObject(given);
  }
});

const BELIEVERS: readonly (readonly [belief: string, challenge: string, Student])[] = [
  [
    'the longer log wins',
    'long-log',
    (seen, told) => {
      const voters = runningElectionTimers(seen).filter(
        ({ id }) => seen.log(id).length <= seen.log(told('candidate')).length,
      );
      return { wins: yesOrNo(voters.length >= seen.majority) };
    },
  ],
  [
    'on a majority means committed',
    'figure-8',
    (seen, told) => ({ committed: yesOrNo(told('holders') >= seen.majority) }),
  ],
  ['no answer means lost', 'twice', (_, told) => ({ value: told('before') + 1 })],
  ['an old leader says nothing', 'stale-read', () => ({ answer: 'none' })],
  [
    'an old leader says what is true',
    'stale-read',
    (seen, told) => ({ answer: String(seen.value(told('next'), 'x')) }),
  ],
];

test.each(BELIEVERS)('twenty tests in a row catch the belief that %s', async (_, id, believer) => {
  for (let number = 0; number < 20; number++) {
    const [{ variant }] = selfTest(number, {}).filter((item) => item.id === id);
    const { right, given } = await ask(believer, id, variant);
    for (const [part, answer] of Object.entries(given)) {
      expect(typeof right[part]).toBe(typeof answer);
      expect(String(right[part]), `variant ${variant}`).not.toContain(String(answer));
    }
  }
});
