/** Checks outages and commit times against `src/testing/narration`, which rebuilds a run from its transitions alone. */
import { describe, expect, test } from 'vitest';
import { availabilityOf, commitsOf } from '../../testing/narration/availability';
import { HARD_CASES } from '../../testing/narration/hard-cases';
import { historyOf } from '../../testing/narration/history';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, type Theme } from '../../testing/narration/reader-runs';
import { ledTrace } from '../../testing/runs/led-trace';
import { runsOf } from '../../testing/seeded-sample';
import { MILLISECOND as MS, type Run, SECOND } from '../sim';
import { outageAt } from './service-record';
import { createTrace, extendTrace, forkTrace } from './trace-operations';
import type { Trace } from './trace-types';

const THEMES: readonly Theme[] = [
  'overlapping',
  'links',
  'members',
  'load',
  'lossy',
  'lostWrites',
  'snapshots',
  'disks',
];

function played<T extends Trace>(trace: T, until = READER_RUN_LENGTH): T {
  extendTrace(trace, until);
  return trace;
}

const pastOf = (run: Run) => historyOf(run, READER_RUN_LENGTH)(READER_RUN_LENGTH);

/** The writes that a leader both appended and committed inside a gap, while nothing changed around it. */
function writesInsideGaps({ leadership, writes, run }: Trace) {
  const lastChange = (time: number) =>
    Math.max(
      leadership.findLast(({ from }) => from <= time)!.from,
      ...run.actions.flatMap(({ at, action }) => (at <= time && action.type !== 'clientRequest' ? at : [])),
    );
  return writes.filter(
    ({ appendedAt, commit }) =>
      commit !== null &&
      leadership.findLast(({ from }) => from < commit.at)?.leader === null &&
      appendedAt > lastChange(commit.at - 1),
  );
}

test.each(THEMES)('every gap and every commit time follows from the transitions: %s', (theme) => {
  let gaps = 0;
  for (const seed of seedsOfTest(runsOf(40))) {
    const run = readerRun(theme, seed);
    const trace = played(createTrace(run) as Trace);
    const past = pastOf(run);
    expect(trace.leadership, `seed ${seed}`).toEqual(availabilityOf(past));
    expect(trace.writes, `seed ${seed}`).toEqual(commitsOf(past));
    expect(writesInsideGaps(trace), `seed ${seed}`).toEqual([]);
    gaps += trace.leadership.filter(({ leader, from }) => leader === null && from > 0).length;
    // A fork keeps only the shared past, including writes that were still uncommitted then.
    const shorter = { ...run, actions: run.actions.slice(0, run.actions.length >> 1) };
    const [forked, fresh] = [played(forkTrace(trace, shorter)), played(createTrace(shorter) as Trace)];
    expect([forked.leadership, forked.writes]).toEqual([fresh.leadership, fresh.writes]);
  }
  expect(gaps).toBeGreaterThan(5);
});

describe('what counts as an outage', () => {
  const lengthOf = (trace: Trace) => {
    const outage = outageAt(played(trace, 2 * SECOND), 2 * SECOND);
    return outage && { from: outage.from / MS, isOver: outage.to !== null };
  };

  test('neither the first election nor a crashed follower does', () => {
    expect(lengthOf(ledTrace([300, { type: 'crash', server: 2 }]))).toBeNull();
  });

  test('an old leader in a minority does, until the majority elects another', () => {
    const trace = ledTrace([300, { type: 'partition', groups: [[1, 2]] }]);
    expect(lengthOf(trace)).toEqual({ from: 300, isOver: true });
    expect(trace.spans[0].at(-1)?.role).toBe('leader');
    expect(outageAt(trace, 310 * MS)?.to).toBeNull();
  });

  test('a majority of hung disks does, until they’re restored, but slow disks don’t', () => {
    expect(lengthOf(ledTrace(...HARD_CASES.slowDisks))).toBeNull();
    expect(lengthOf(ledTrace(...HARD_CASES.hungDisks))).toEqual({ from: 104, isOver: false });
    const { leadership } = played(ledTrace(...HARD_CASES.restoredDisks), 61 * SECOND);
    expect(leadership.slice(2).map(({ from }) => Math.floor(from / MS))).toEqual([104, 402]);
  });

  test('a majority is counted in the current configuration', () => {
    const shrink = { type: 'changeMembers', server: 1, voters: [1, 2, 3], joint: true } as const;
    const crashes = [4, 5, 3].map((server, i) => [400 + i, { type: 'crash', server }] as const);
    expect(lengthOf(ledTrace(...crashes))).toEqual({ from: 402, isOver: false });
    expect(lengthOf(ledTrace([300, shrink], ...crashes))).toBeNull();
  });
});

test('the check of gaps can fail', () => {
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '1' }, to: 1 } as const;
  const trace = played(ledTrace([300, write]));
  expect(writesInsideGaps({ ...trace, leadership: [{ from: 0, leader: null, term: 0 }] })).toHaveLength(1);
});
