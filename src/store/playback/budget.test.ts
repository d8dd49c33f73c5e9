/** Tests that no run, however busy or long, makes a page simulate more than a slice at a time. */

import { expect, test, vi } from 'vitest';
import { ask } from '../../ask';
import { drawRun } from '../../cli/draw-run';
import { compileLesson } from '../../engine/scenario-text';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { PREVIEW_EVENTS, type Run, SECOND, SLICE_EVENTS } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import { seededRandom } from '../../engine/utils';
import { linkTo, readRun, simulate, writeTrace } from '../../index';
import { plainSentence } from '../../steps/step';
import { planAnimation } from '../../steps/step-animation';
import { longestLogUntil, viewOfStep } from '../../steps/step-stage';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { countTransitions } from '../../testing/runs/count-transitions';
import { testRun } from '../../testing/runs/simulator-test-helpers';
import { runsOf } from '../../testing/seeded-sample';
import { advancePlayhead, movePlayheadTo, type Playhead, simulateTowardSeekTarget } from './playhead';
import { seekSynchronously } from './seek-synchronously';

const TEN_DAYS = 864_000 * SECOND;
/** Nine servers time out every millisecond, and their messages take ten minutes to arrive. */
const FLOOD = readRun('#run=AQB2-EDAwM__xKACAADC-A').run;
const CALM = testRun();
const PAST_THE_BUDGET = [
  ['messages', FLOOD, 4 * SECOND, '10,000 messages in flight'],
  ['events', CALM, TEN_DAYS, '50,000,000 events'],
] as const;

/** Returns a function that draws a number from a range, in which each order of magnitude is equally likely. */
function spreadOf(seed: number): (low: number, high: number) => number {
  let draws = 0;
  return (low, high) => Math.round(low * (high / low) ** (seededRandom(seed, 1, draws++) / 2 ** 32));
}

/** A run and a time anywhere within the limits of a link. */
function anyLink(seed: number): { readonly run: Run; readonly time: number } {
  const between = spreadOf(seed);
  const timer = () => between(RUN_LIMITS.timerLeast, seed % 2 === 0 ? 20_000 : RUN_LIMITS.timerMost);
  const [electionMin, latency] = [timer(), between(1, RUN_LIMITS.span)];
  const run = testRun({
    seed,
    servers: between(3, 9),
    timing: { electionMin, electionMax: Math.min(2 * electionMin, RUN_LIMITS.timerMost), heartbeat: timer() },
    network: { latency: { min: latency, max: latency }, duplication: between(1, RUN_LIMITS.million) },
    clients: { count: between(1, RUN_LIMITS.clients), interval: timer() },
    actions: [[between(1, 1000), { type: 'pause', server: 1 }]],
  });
  return readRun(linkTo(run, between(SECOND, RUN_LIMITS.time)));
}

test.each(Array.from({ length: 24 }, (_, seed) => seed))('no slice exceeds the budget (seed %i)', (seed) => {
  const { run, time } = anyLink(seed);
  const transitionsIn = countTransitions();
  const playhead: Playhead = { trace: createTrace(run), time: 0, carry: 0, speed: 0, goal: null };
  let now = 0;
  const counts = [
    () => movePlayheadTo(playhead, 4 * SECOND),
    () => advancePlayhead(playhead, time, false),
    () => movePlayheadTo(playhead, time),
    () => simulateTowardSeekTarget(playhead, () => now++),
  ].map(transitionsIn);
  expect(Math.max(...counts)).toBeLessThanOrEqual(SLICE_EVENTS);
  expect(playhead.time).toBeGreaterThan(0);
  expect(playhead.time).toBeLessThanOrEqual(playhead.trace.horizon);
});

/** A scenario anywhere within the limits of a text, whose timers and messages are as fast or as slow as they can be. */
function anyScenario(seed: number): string {
  const between = spreadOf(seed);
  const duration = () => `${between(1, 60_000)} ms`;
  const server = () => `S${between(1, 3)}`;
  const lines = [
    () => `wait ${duration()}`,
    () => `> Next.\nwait ${between(1, 60)} s`,
    () => `delay ${duration()}`,
    () => `heartbeat ${between(1, 100)} ms`,
    () => `timeout ${server()} ${between(1, 1000)} ms`,
    () => `duplication ${between(1, 100)}%`,
    () => `clock ${server()} ${between(50, 200)}%`,
  ];
  const story = Array.from({ length: between(2, 100) }, (_, i) => lines[seededRandom(seed, 2, i) % lines.length]());
  return [`servers ${between(3, 9)}`, 'elect S1', `write ${between(2, 100)} entries at S1`, ...story].join('\n');
}

test('compiling a scenario stays within its limit, or ends with an error that names it', () => {
  const transitionsIn = countTransitions();
  const outcomes = Array.from({ length: runsOf(24) }, (_, seed) => {
    let outcome = '';
    const count = transitionsIn(() => {
      const compiled = compileLesson(anyScenario(seed));
      outcome = compiled.ok ? 'ok' : compiled.error.type;
    });
    expect(count, `seed ${seed}`).toBeLessThanOrEqual(PREVIEW_EVENTS + 1);
    return outcome;
  });
  expect(new Set(outcomes)).toEqual(new Set(['ok', 'limit']));
});

test('a run that is simulated in slices has the same history', () => {
  const [whole, sliced] = [createTrace(CALM), createTrace(CALM)];
  extendTrace(whole, 30 * SECOND);
  while (sliced.horizon < 30 * SECOND) extendTrace(sliced, 30 * SECOND, 7);
  expect([sliced.head, sliced.keyframes, sliced.marks]).toEqual([whole.head, whole.keyframes, whole.marks]);
});

test.each(PAST_THE_BUDGET)('a page stops early, says why, and keeps the run (%s)', (limit, run, time) => {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, time);
  for (let frame = 0; frame < 200 && store.goal() !== null; frame++) page.pass(16);
  const { view, session, playback } = store.getState();
  expect(view.notice).toMatchObject({ type: 'overBudget', limit });
  expect(session.run).toBe(run);
  expect(session.trace.head.transitions).toBeLessThan(25_000);
  expect(playback).toMatchObject({ playing: false, time: session.trace.horizon });
  store.seek(1000);
  expect([store.time(), store.getState().view.notice]).toEqual([1000, null]);
});

test.each(PAST_THE_BUDGET)('the library throws before it writes anything (%s)', (_, run, time, message) => {
  const write = vi.fn();
  expect(() => simulate(run).seek(time)).toThrow(message);
  expect(() => writeTrace(run, time, write)).toThrow(message);
  expect(() => ask(linkTo(run, time))).toThrow(message);
  expect(write).not.toHaveBeenCalled();
});

test('messages stop piling up at paused servers', () => {
  const timing = { electionMin: 2000, electionMax: 2001, heartbeat: 1000 };
  const actions = [2, 3, 4, 5, 6, 7, 8, 9].map((server) => [0, { type: 'pause', server }] as const);
  expect(extendTrace(createTrace(testRun({ servers: 9, timing, actions })), 100 * SECOND)).toBe('waiting');
});

test('a day is within the budget, and so are ten if the cluster crashes early', () => {
  const actions = [1, 2, 3, 4, 5].map((server) => [300_000, { type: 'crash', server }] as const);
  expect(extendTrace(createTrace(CALM), TEN_DAYS / 10, 30_000)).toBeNull();
  expect(extendTrace(createTrace(testRun({ actions })), TEN_DAYS)).toBeNull();
});

test('laying out a distant bookmark reads only the start of the run', () => {
  expect(countTransitions()(() => longestLogUntil(CALM, TEN_DAYS))).toBe(50_000);
});

test('a step to a bookmark an hour later cuts to it', () => {
  const [from, to] = [SECOND, 3600 * SECOND].map((time) => ({
    id: `${time}`,
    run: CALM,
    time,
    sentence: plainSentence(''),
  }));
  expect(planAnimation(from, to).segments).toEqual([]);
  expect(viewOfStep(to, [from, to]).playedFrom).toBeUndefined();
});

test('five times as many messages in a flood make no larger a picture', async () => {
  const sizeAt = async (time: number) =>
    (await drawRun({ run: FLOOD, time, lesson: null }, { format: 'cluster' })).length;
  expect(await sizeAt(100_000)).toBeLessThan(1.5 * (await sizeAt(20_000)));
});

test('a step that is days ahead leaves the rest of its seek to later frames', () => {
  const { store } = createFakeEnvironment();
  store.openRun(CALM, 0);
  expect(countTransitions()(() => seekSynchronously(store, TEN_DAYS / 10))).toBeLessThanOrEqual(50_000);
  expect(store.goal()).toBe(TEN_DAYS / 10);
});

test('a frame past the budget has the time at which the trace ends', () => {
  const trace = createTrace(FLOOD);
  expect(frameAt(trace, 4 * SECOND).time).toBe(trace.horizon);
  expect(trace.horizon).toBeLessThan(4 * SECOND);
});

test('an action at the limit is refused, and isn’t kept', () => {
  const crash = { type: 'crash', server: 1 } as const;
  const { time } = frameAt(createTrace(FLOOD), 4 * SECOND);
  const simulation = simulate(FLOOD);
  simulation.seek(time);
  expect(() => simulation.act(crash)).toThrow(RangeError);
  expect(simulation.run.actions).toEqual(FLOOD.actions);

  const { store } = createFakeEnvironment();
  store.openRun(FLOOD, 0);
  seekSynchronously(store, time);
  expect([store.time(), store.act(crash).ok]).toEqual([time, false]);
  expect(store.getState()).toMatchObject({ session: { run: FLOOD }, view: { notice: { type: 'overBudget' } } });
});
