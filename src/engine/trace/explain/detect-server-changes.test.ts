import { describe, expect, test } from 'vitest';
import { logWithTerms, termsOf, testCommand } from '../../../testing/runs/raft-test-helpers';
import { appendToLog, EMPTY_CONFIGURATION, type Log, type Role, type Term } from '../../cluster-model';
import type { ServerSummary, Transition } from '../../sim';
import { appendedIndexRange, becameLeader, commitIndexAdvance, truncatedEntriesOf } from './detect-server-changes';

const summary = (log: Log, words: Partial<ServerSummary> = {}): ServerSummary => ({
  status: 'up',
  role: 'follower',
  currentTerm: 1,
  votedFor: null,
  commitIndex: 0,
  lastApplied: 0,
  log,
  snapshot: null,
  configuration: EMPTY_CONFIGURATION,
  ...words,
});
const change = (before: ServerSummary | null, after: ServerSummary | null) => ({ before, after }) as Transition;
const logs = (before: readonly Term[], after: readonly Term[]) =>
  change(summary(logWithTerms(before)), summary(logWithTerms(after)));
const roles = (before: Role, after: Role) =>
  change(summary(logWithTerms([]), { role: before }), summary(logWithTerms([]), { role: after }));

test('a leader is new if it did not lead before', () => {
  expect(
    [roles('candidate', 'leader'), roles('leader', 'leader'), roles('leader', 'follower')].map(becameLeader),
  ).toEqual([true, false, false]);
  expect(becameLeader(change(null, null))).toBe(false);
});

test('a commitIndex change is an increase', () => {
  const committed = (from: number, to: number) =>
    commitIndexAdvance(
      change(summary(logWithTerms([]), { commitIndex: from }), summary(logWithTerms([]), { commitIndex: to })),
    );

  expect([committed(1, 3), committed(3, 3), committed(3, 0)]).toEqual([{ from: 1, to: 3 }, null, null]);
});

describe('a log', () => {
  test.each([
    ['grows at its end', [1, 1], [1, 1, 2, 2], null, { from: 3, to: 4 }],
    ['begins', [], [1], null, { from: 1, to: 1 }],
    ['stays', [1, 2], [1, 2], null, null],
    ['loses its end', [1, 1, 2], [1], { kept: 1, lost: [1, 2] }, null],
    ['loses all', [1, 1], [], { kept: 0, lost: [1, 1] }, null],
    ['has its end replaced', [1, 2, 2, 2], [1, 3], { kept: 1, lost: [2, 2, 2] }, { from: 2, to: 2 }],
    ['has its end replaced by a longer one', [1, 2], [1, 3, 3], { kept: 1, lost: [2] }, { from: 2, to: 3 }],
    ['is replaced as a whole', [1, 1], [2, 2], { kept: 0, lost: [1, 1] }, { from: 1, to: 2 }],
  ])('%s', (_, before, after, lost, gained) => {
    const transition = logs(before, after);
    const found = truncatedEntriesOf(transition);

    const lostTerms = found === null ? null : { kept: found.kept, lost: found.lost.map(({ term }) => term) };
    expect(lostTerms).toEqual(lost);
    expect(appendedIndexRange(transition)).toEqual(gained);
  });

  test('that is long is compared in few steps', () => {
    const before = logWithTerms([1]);
    let after = before;
    for (let i = 0; i < 50_000; i++) after = appendToLog(after, 1, testCommand(i));

    expect(appendedIndexRange(change(summary(before), summary(after)))).toEqual({ from: 2, to: 50_001 });
    expect(truncatedEntriesOf(change(summary(after), summary(before)))?.lost).toHaveLength(50_000);
    expect(termsOf(before)).toEqual([1]);
  });

  test('without a server has not changed', () => {
    expect([
      truncatedEntriesOf(change(null, null)),
      appendedIndexRange(change(null, null)),
      commitIndexAdvance(change(null, null)),
    ]).toEqual([null, null, null]);
  });
});
