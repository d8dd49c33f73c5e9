import { pairs } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Action, createRaftRun, MILLISECOND, type Run, withActions, withMove } from '../../engine/sim';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { timeToX } from '../../picture/timeline/time-axis';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { en } from '../../testing/wording';
import { nameOfMove, placeTicks, shownMoves } from './ticks';

const ms = (time: number) => time * MILLISECOND;
const { ticks } = en.playback;
const { moves } = ticks;
const texts = { common: en.common, ticks };
const operation = { type: 'put', key: 'x', value: '1' } as const;
const write: Action = { type: 'clientRequest', client: 1, operation, to: null };

const runOf = (actions: readonly ActionAt[]) =>
  actions.reduce((run, [at, action, marks]) => withActions(run, [{ at: ms(at), action, ...marks }]), createRaftRun(3));

function namesIn(run: Run, from = 0) {
  const trace = createTrace(run) as Trace;
  extendTrace(trace, ms(1000));
  return shownMoves(trace, ms(from), ms(1000)).map((move) => nameOfMove(trace, move, texts));
}

test('a request that cancels a change is named for that', () => {
  const { run } = ledTrace(
    [100, { type: 'addServer' }],
    [200, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5, 6], joint: false }],
    [201, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5], joint: false }],
  );
  expect(namesIn(run as Run, 200)).toEqual([
    ticks.at(ms(200), moves.changeMembers()),
    ticks.at(ms(201), moves.cancelChange('S1')),
  ]);
});

test('a move by hand says who sent what to whom', () => {
  const run = runOf([
    [10, { type: 'talk', server: 1, to: 2 }],
    [200, { type: 'submit', server: 1, operation }],
    [300, { type: 'talk', server: 1, to: 2 }],
    [400, { type: 'talk', server: 4, to: null }],
  ]);
  expect(namesIn(run)).toEqual([
    ticks.at(ms(10), moves.askVote('S1', 'S2')),
    ticks.at(ms(200), ticks.request('x←1', 'S1')),
    ticks.at(ms(300), moves.send('S1', 'S2')),
    ticks.at(ms(400), moves.expireTimer('S4')),
  ]);
});

test('a move of several actions has one tick, and set-up and moves before the window have none', () => {
  const run = runOf([
    [50, { type: 'crash', server: 5 }],
    [300, { type: 'cut', from: 1, to: 3 }],
    [300.001, { type: 'cut', from: 3, to: 1 }, { joins: true }],
    [600, { type: 'retryRequest', client: 1, to: 2 }, { by: 'setUp' }],
    [600.002, write, { joins: true }],
  ]);
  expect(namesIn(run, 100)).toEqual([
    ticks.at(ms(300), moves.cut('S1', 'S3')),
    ticks.at(ms(600), ticks.request('x←1', null)),
  ]);
});

test('crashing a site has one tick, which names the site', () => {
  const sites = [
    { name: 'East', servers: [1, 2] },
    { name: 'West', servers: [3, 4, 5] },
  ];
  const crashes = [1, 2].map((server) => ({ type: 'crash', server }) as const);
  const run = withMove(createRaftRun(3, { ...createRaftRun(3).config, sites }), ms(400), crashes);
  expect(namesIn(run)).toEqual([ticks.at(ms(400), moves.crash('East'))]);
});

test('however crowded the slider is, every move has a tick at its true time', async () => {
  const times = fc.uniqueArray(fc.integer({ min: 0, max: ms(1500) }), { minLength: 1, maxLength: 60 });
  await fc.assert(
    fc.property(times, fc.integer({ min: 60, max: 900 }), (all, right) => {
      const axis = { from: 0, to: ms(1500), left: 20, right };
      const named = all.map((at) => ({ at, name: '' }));
      const placed = placeTicks(named, axis, texts);
      expect(new Set(placed.map(({ x }) => x))).toEqual(new Set(all.map((at) => Math.round(timeToX(axis, at)))));
      expect(pairs(placed).filter(([a, b]) => a.x >= b.x)).toEqual([]);
    }),
  );
});

test('moves on the same pixel share their names', () => {
  const same = [...'abcde'].map((name, at) => ({ at, name }));
  expect(placeTicks(same, { from: 0, to: ms(1000), left: 0, right: 100 }, texts)).toEqual([
    { at: 0, x: 0, name: ticks.together(['a', 'b', 'c'], 2) },
  ]);
});
