import { describe, expect, test } from 'vitest';
import {
  ms,
  simulateTestRun,
  type TestRunOptions,
  type TimedTestActions,
  testRun,
} from '../../testing/runs/simulator-test-helpers';
import type { Action, Run } from './run';

const align: Action = { type: 'alignTimers' };
const spread: Action = { type: 'spreadTimers' };
const lost: TimedTestActions = [[200, { type: 'crash', server: 1 }]];
const seeds = Array.from({ length: 20 }, (_, seed) => seed);

/** A run in which S1 becomes the leader soon after the start. */
const led = (fields: TestRunOptions, ...then: TimedTestActions) =>
  testRun({ ...fields, actions: [[20, { type: 'expireTimer', server: 1 }], ...then] });

/** The servers that started an election between these times, in milliseconds. */
const standing = (run: Run, from: number, until: number) =>
  simulateTestRun(run, until)
    .transitions.filter(({ at, kind }) => kind === 'electionTimeout' && at > ms(from))
    .map(({ server }) => server);

/** The leaders of a term at a time in ms. */
const leadersOf = (run: Run, term: number, time: number) =>
  simulateTestRun(run, time).cluster.hosts.filter(
    ({ server }) => server.role === 'leader' && server.currentTerm === term,
  );

describe('alignTimers', () => {
  test.each([3, 4, 5, 9])('splits the vote among %i servers that lost their leader', (servers) => {
    for (const seed of seeds) {
      const run = led({ seed, servers }, ...lost, [201, align]);
      expect(new Set(standing(run, 201, 202)).size).toBe(servers - 1);
      expect(leadersOf(run, 2, 300)).toEqual([]);
    }
  });

  test('splits the vote among five servers against a healthy leader', () => {
    for (const seed of seeds) expect(leadersOf(led({ seed }, [200, align]), 2, 300)).toEqual([]);
  });

  test('does nothing with a single timer', () => {
    const crashes = [2, 3, 4, 5].map((server) => [100 + server, { type: 'crash', server } satisfies Action] as const);
    const alone = (...then: TimedTestActions) =>
      simulateTestRun(testRun({ actions: [...crashes, ...then] }), 900).cluster.hosts[0];
    expect(alone([110, align], [111, spread]).electionAt).toBe(alone().electionAt);
  });
});

describe('spreadTimers', () => {
  test.each([3, 5, 9])('gives an election of %i servers a winner, even after a split vote', (servers) => {
    for (const seed of seeds) {
      const run = led({ seed, servers }, ...lost, [201, align], [260, spread]);
      expect(standing(run, 260, 400)).toHaveLength(1);
      expect(leadersOf(run, 3, 400)).toHaveLength(1);
    }
  });
});
