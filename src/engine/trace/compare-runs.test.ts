import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { appendToLog, EMPTY_LOG, type Log } from '../cluster-model';
import { type Action, createRaftRun, defaultRunConfig, MILLISECOND, type Run, SECOND } from '../sim';
import { findForkPoints, firstLogDifference, RunDivergenceSearch, serverDifferences } from './compare-runs';
import { frameAt } from './frame-at';
import { clusterAt, clusterHashAt, createTrace, forkTrace } from './trace-operations';
import type { Trace } from './trace-types';

const MS = MILLISECOND;
const config = defaultRunConfig();

function divergenceOf(a: Trace, b: Trace, until: number) {
  const search = new RunDivergenceSearch(a, b);
  search.searchTo(until);
  return search.found;
}

const calm: Run = createRaftRun(11, { ...config, clients: { ...config.clients, interval: 80 * MS } });

const arbitraryAction: fc.Arbitrary<Action> = fc.oneof(
  fc.record({
    type: fc.constantFrom(
      'crash' as const,
      'restart' as const,
      'isolate' as const,
      'rejoin' as const,
      'pause' as const,
    ),
    server: fc.integer({ min: 1, max: 5 }),
  }),
  fc.record({ type: fc.constant('expireTimer' as const), server: fc.integer({ min: 1, max: 5 }) }),
  fc.constant<Action>({ type: 'heal' }),
);

const arbitraryActions = fc
  .uniqueArray(fc.tuple(fc.integer({ min: 1, max: 1500 * MS }), arbitraryAction), {
    selector: ([at]) => at,
    minLength: 1,
    maxLength: 6,
  })
  .map((found) => found.sort(([a], [b]) => a - b).map(([at, action]) => ({ at, action })));

describe('the first difference', () => {
  test('of two runs that differ in one action is that action, however they are simulated', () => {
    fc.assert(
      fc.property(arbitraryActions, fc.nat(), fc.boolean(), (actions, pick, shared) => {
        const changed = pick % actions.length;
        const a: Run = { ...calm, actions };
        const b: Run = { ...calm, actions: actions.filter((_, i) => i !== changed) };
        const one = createTrace(a);
        clusterAt(one, SECOND);
        const other = shared ? forkTrace(one, b) : createTrace(b);
        const found = divergenceOf(one, other, 2 * SECOND);
        const { at, action } = actions[changed];
        expect(found?.at).toBe(at);
        expect(found?.a?.action).toEqual(action);
        // Until then both have the same cluster.
        expect(clusterHashAt(one, at - 1)).toBe(clusterHashAt(other, at - 1));
        expect(divergenceOf(other, one, 2 * SECOND)?.b?.action).toEqual(action);
      }),
      { numRuns: 60 },
    );
  });

  test('is found hours later, in steps of any size', () => {
    const slow: Run = createRaftRun(11, {
      ...config,
      timing: { electionMin: 40 * SECOND, electionMax: 80 * SECOND, heartbeat: 20 * SECOND },
    });
    const at = 9 * 3600 * SECOND;
    const options = { ...config.options, noop: false };
    const a: Run = { ...slow, actions: [{ at, action: { type: 'crash', server: 1 } }] };
    const [one, other] = [createTrace(a), createTrace(slow)];
    const known = new RunDivergenceSearch(one, other);
    // The shared part of the runs need not be searched.
    expect(known.until).toBe(at - 1);
    known.searchTo(at);
    expect(known.found).toMatchObject({ at, a: { kind: 'action' }, b: null });
    // When the runs differ in their options, the search has to begin at the start, because any step could differ.
    const pieces = new RunDivergenceSearch(
      createTrace(slow),
      createTrace({ ...slow, config: { ...slow.config, options } }),
    );
    let looks = 0;
    while (pieces.found === null && pieces.until < 200 * SECOND && looks < 10_000) {
      pieces.searchTo(200 * SECOND, () => true);
      looks++;
    }
    expect(looks).toBeGreaterThan(10);
    expect(pieces.found?.at).toBe(
      divergenceOf(createTrace(slow), createTrace({ ...slow, config: { ...slow.config, options } }), 200 * SECOND)?.at,
    );
  });

  test('of equal runs does not exist', () => {
    expect(divergenceOf(createTrace(calm), createTrace({ ...calm }), SECOND)).toBeNull();
  });

  test('of runs with different rules is where the rule first matters', () => {
    const options = { ...config.options, preVote: true };
    const [a, b] = [createTrace(calm), createTrace({ ...calm, config: { ...calm.config, options } })];
    const found = divergenceOf(a, b, SECOND);
    expect(found?.a?.rules).toContain('beginElection');
    expect(found?.b?.rules).toContain('askPreVote');
  });

  test('is not found if it lies beyond the searched time', () => {
    const b: Run = { ...calm, actions: [{ at: 900 * MS, action: { type: 'crash', server: 1 } }] };
    expect(divergenceOf(createTrace(calm), createTrace(b), 800 * MS)).toBeNull();
  });
});

describe('the differences at an instant', () => {
  const b: Run = { ...calm, actions: [{ at: 700 * MS, action: { type: 'crash', server: 2 } }] };
  const [one, other] = [createTrace(calm), createTrace(b)];

  test('are empty before the first difference, and then show what was done', () => {
    expect(serverDifferences(frameAt(one, 699 * MS), frameAt(other, 699 * MS))).toEqual([]);
    const [first] = serverDifferences(frameAt(one, 700 * MS), frameAt(other, 700 * MS));
    expect(first).toMatchObject({ server: 2 });
    expect(first.facets).toContain('status');
  });

  test('name entries that only one run has', () => {
    const found = serverDifferences(frameAt(one, 1500 * MS), frameAt(other, 1500 * MS)).find(
      ({ server }) => server === 2,
    );
    expect(found?.facets).toContain('log');
    const end = clusterAt(other, 1500 * MS).hosts[1].server.log.index;
    expect(found?.entries).toEqual([end + 1, Number.POSITIVE_INFINITY]);
  });

  test('name entries that are committed in only one run', () => {
    const [before, after] = [frameAt(one, 700 * MS), frameAt(other, 700 * MS)];
    const [crashed] = serverDifferences(before, after);
    expect(crashed.entries).toEqual([1, before.servers[1].commitIndex]);
  });

  test('name a server that exists in only one run', () => {
    const added: Run = { ...calm, actions: [{ at: 10 * MS, action: { type: 'addServer' } }] };
    const found = serverDifferences(frameAt(createTrace(calm), 20 * MS), frameAt(createTrace(added), 20 * MS));
    expect(found).toEqual([{ server: 6, facets: [], entries: [1, Number.POSITIVE_INFINITY] }]);
  });
});

test('logs are compared by the content of their entries', () => {
  const noop = { type: 'noop' } as const;
  const log = (...terms: number[]): Log => terms.reduce((last, term) => appendToLog(last, term, noop), EMPTY_LOG);
  expect(firstLogDifference(log(1, 1, 2), log(1, 1, 2))).toBe(0);
  expect(firstLogDifference(log(1, 1, 2), log(1, 1))).toBe(3);
  expect(firstLogDifference(log(1, 1, 2), log(1, 2, 2))).toBe(2);
  expect(firstLogDifference(log(), log(1))).toBe(1);
});

test('branches fork from the earlier run with which they share most', () => {
  const at = (...times: number[]): Run => ({
    ...calm,
    actions: times.map((time) => ({ at: time, action: { type: 'crash', server: 1 } as const })),
  });
  expect(findForkPoints([at(1, 2, 3), at(1, 2), at(1, 2, 5), at(9), { ...calm, seed: 8 }])).toEqual([
    { parent: null, at: 0 },
    { parent: 0, at: 3 },
    { parent: 1, at: 5 },
    { parent: 0, at: 1 },
    { parent: 0, at: 0 },
  ]);
});
