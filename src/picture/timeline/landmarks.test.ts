import { pairs } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Action, createRaftRun, MILLISECOND, movesOf, withActions, withMove } from '../../engine/sim';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { ActionAt } from '../../testing/runs/led-trace';
import { moveMarkers, placeLandmarks } from './landmarks';

const ms = (time: number) => time * MILLISECOND;
const write: Action = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '1' }, to: null };

function landmarksOf(actions: readonly ActionAt[], from: number, to: number, width: number) {
  const trace = createTrace(
    actions.reduce(
      (run, [at, action, marks]) => withActions(run, [{ at: ms(at), action, ...marks }]),
      createRaftRun(3),
    ),
  );
  extendTrace(trace, ms(to));
  const placed = placeLandmarks(trace, { from: ms(from), to: ms(to), left: 20, right: 20 + width }, ms(to));
  return {
    actions: placed.filter(({ mark }) => mark.kind !== 'leader'),
    leaders: placed.filter(({ mark }) => mark.kind === 'leader'),
  };
}

const DEMO: readonly ActionAt[] = [
  [20, { type: 'expireTimer', server: 1 }],
  [400, { type: 'partition', groups: [[1, 2]] }],
  [900, write],
  [950, write],
  [1100, { type: 'heal' }],
];

test.each([
  [0, 1500],
  [0, 10_000],
  [20_000, 30_000],
])('a phone’s scrubber from %i to %i ms keeps the partition and both leaders within reach', (from, to) => {
  const { actions, leaders } = landmarksOf(DEMO, from, to, 160);
  expect(actions.map(({ mark, others }) => [mark.kind, mark.at, others])).toEqual([
    ['action', ms(20), 0],
    ['cut', ms(400), 0],
    ['request', ms(900), 1],
    ['heal', ms(1100), 0],
  ]);
  expect(leaders.map(({ mark }) => mark.server)).toEqual([1, expect.toBeOneOf([3, 4, 5])]);
});

test('a cut link has one marker, and so has an action that is no key moment', () => {
  const { actions } = landmarksOf(
    [
      [300, { type: 'cut', from: 1, to: 3 }],
      [300.001, { type: 'cut', from: 3, to: 1 }, { joins: true }],
      [700, { type: 'setClients', interval: ms(100) }],
    ],
    0,
    1000,
    1000,
  );
  expect(actions.map(({ mark, x }) => [mark.kind, x])).toEqual([
    ['link', 320],
    ['action', 720],
  ]);
});

test('markers stay in order, on the scrubber, and a finger apart', async () => {
  const times = fc.uniqueArray(fc.integer({ min: 1, max: 1500 }), { minLength: 1, maxLength: 30 });
  await fc.assert(
    fc.property(times, fc.integer({ min: 60, max: 900 }), (all, width) => {
      const crashes = all
        .toSorted((a, b) => a - b)
        .map((at, i) => [at, { type: i % 2 === 0 ? 'crash' : 'restart', server: 1 }] as const);
      for (const row of Object.values(landmarksOf(crashes, 500, 1500, width))) {
        expect(row.filter(({ x }) => x < 20 || x > 20 + width)).toEqual([]);
        expect(pairs(row).filter(([a, b]) => a.mark.at >= b.mark.at || b.x - a.x < 23.99)).toEqual([]);
      }
    }),
    { numRuns: 40 },
  );
});

test('the actions that keep two requests in order get no landmarks, because the reader only sent a request', () => {
  const actions = [
    [600, { type: 'retryRequest', client: 1, to: 2 }, { by: 'setUp' }],
    [600.001, { type: 'deliver', message: 41 }, { by: 'setUp', joins: true }],
    [600.002, write, { joins: true }],
  ] as const;
  expect(landmarksOf(actions, 0, 1000, 900).actions.map(({ mark, others }) => [mark.kind, others])).toEqual([
    ['request', 0],
  ]);
});

test('crashing a site has one marker, which names the site', () => {
  const sites = [
    { name: 'East', servers: [1, 2] },
    { name: 'West', servers: [3, 4, 5] },
  ];
  const crashes = [1, 2].map((server) => ({ type: 'crash', server }) as const);
  const run = withMove(createRaftRun(3, { ...createRaftRun(3).config, sites }), ms(400), crashes);
  const trace = createTrace(run) as Trace;
  extendTrace(trace, ms(500));
  expect(moveMarkers(trace, movesOf(run))).toMatchObject([{ kind: 'crash', site: 'East' }]);
});
