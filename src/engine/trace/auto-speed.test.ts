import { describe, expect, test } from 'vitest';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type Run,
  SECOND,
  withRecordedAction,
} from '../sim';
import { autoSpeedAt, autoSpeedSlowdownWeight, createAutoSpeedLookahead, virtualTimeAtAutoSpeed } from './auto-speed';
import { createTrace, extendTrace, transitionsBetween } from './trace-operations';
import type { Trace } from './trace-types';

const MS = MILLISECOND;
const config = defaultRunConfig();
const run: Run = withRecordedAction(
  createRaftRun(3, { ...config, clients: { ...config.clients, interval: 400 * MS } }),
  1500 * MS,
  {
    type: 'crash',
    server: 2,
  },
);

/** A trace simulated up to a time. */
function seen(until: number, of = run) {
  const trace = createTrace(of);
  extendTrace(trace, until);
  return trace;
}

/** How long a part of a run takes to play, in real milliseconds. */
function watched(trace: Trace, from: number, to: number): number {
  let real = 0;
  for (let time = from; time < to; time += virtualTimeAtAutoSpeed(trace, time, 4)) real += 4;
  return real;
}

describe('automatic speed', () => {
  const whole = seen(4 * SECOND);
  const decisive = transitionsBetween(whole, 0, 3 * SECOND).filter(
    (one) => autoSpeedSlowdownWeight(whole.kit, one) > 0,
  );

  test('depends only on run and time, not on what was simulated or viewed before', () => {
    const passing = createAutoSpeedLookahead(whole);
    for (let time = 0; time < 2500 * MS; time += 37 * MS) {
      const known = autoSpeedAt(whole, time);
      expect(autoSpeedAt(seen(time), time)).toBe(known);
      const moving = seen(time);
      expect(autoSpeedAt(moving, time, createAutoSpeedLookahead(moving))).toBe(known);
      expect(autoSpeedAt(whole, time, passing)).toBe(known);
    }
    for (const time of [900 * MS, 200 * MS, 201 * MS, 2400 * MS]) {
      expect(autoSpeedAt(whole, time, passing)).toBe(autoSpeedAt(whole, time));
    }
  });

  test('does not extend the trace', () => {
    const trace = seen(300 * MS);
    const lookout = createAutoSpeedLookahead(trace);
    for (let n = 0; n < 20; n++) autoSpeedAt(trace, 300 * MS, lookout);
    expect(trace.horizon).toBe(300 * MS);
  });

  test('is slow enough for heartbeats, and slower at decisive moments', () => {
    expect(decisive.length).toBeGreaterThan(5);
    const far = (time: number) => decisive.every(({ at }) => Math.abs(at - time) > 100 * MS);
    const quiet = Array.from({ length: 2700 }, (_, ms) => decisive[0].at + ms * MS).filter(far);
    expect(quiet.length).toBeGreaterThan(0);
    for (const time of quiet) expect(autoSpeedAt(whole, time)).toBeCloseTo(1 / 25);
    for (const one of decisive) expect(autoSpeedAt(whole, one.at)).toBeLessThan(1 / 40);
    const crash = decisive.find(({ action }) => action?.type === 'crash');
    expect(autoSpeedAt(whole, crash?.at ?? 0)).toBeLessThan(1 / 75);
  });

  test('gives a new sandbox a leader in about five seconds, most of which show the election', () => {
    const runs = Array.from({ length: 20 }, (_, seed) => createRaftRun(seed)).filter((one) =>
      whole.kit.hasCleanStart?.(one),
    );
    expect(runs.length).toBeGreaterThan(2);
    for (const trace of runs.map((one) => seen(400 * MS, one))) {
      const firstAt = (type: string) => trace.marks.find((mark) => mark.type === type)?.at ?? 0;
      expect(watched(trace, 0, firstAt('leader'))).toBeLessThan(5000);
      expect(watched(trace, firstAt('election'), firstAt('leader'))).toBeGreaterThan(3000);
    }
  });

  const withLatency = (mean: number): Action => ({
    type: 'setNetwork',
    quality: { ...config.network, latency: { min: (mean * MS * 2) / 3, max: (mean * MS * 4) / 3 } },
  });
  test.each<[string, Action, number]>([
    ['a light load', { type: 'setClients', interval: SECOND }, 15],
    ['a heavy load', { type: 'setClients', interval: 50 * MS }, 15],
    ['low latency', withLatency(3), 3],
    ['high latency', withLatency(900), 900],
    ['total loss', { type: 'setNetwork', quality: { ...config.network, loss: 1_000_000 } }, 15],
    [
      'short timeouts',
      { type: 'setTiming', timing: { ...config.timing, electionMin: 15 * MS, electionMax: 16 * MS } },
      15,
    ],
  ])('is steady and keeps messages visible with %s', (_, action, latency) => {
    const trace = seen(3 * SECOND, withRecordedAction(createRaftRun(3), 500 * MS, action));
    const speeds = Array.from({ length: 100 }, (_, i) => autoSpeedAt(trace, (1200 + 13 * i) * MS));
    expect(latency / Math.max(...speeds)).toBeGreaterThanOrEqual(200);
    expect(Math.max(...speeds) / Math.min(...speeds)).toBeLessThan(1.1);
  });

  test('brakes over several frames', () => {
    const lookout = createAutoSpeedLookahead(whole);
    let pace = autoSpeedAt(whole, 0, lookout);
    for (let time = 0; time < 2000 * MS; time += virtualTimeAtAutoSpeed(whole, time, 16)) {
      const next = autoSpeedAt(whole, Math.round(time), lookout);
      expect(Math.max(next / pace, pace / next)).toBeLessThan(4);
      pace = next;
    }
  });

  test('leaves three seconds for an election, and some for the race of timers after a crash', () => {
    for (let seed = 1; seed <= 6; seed++) {
      const calm = createTrace(createRaftRun(seed));
      extendTrace(calm, 2 * SECOND);
      const first = calm.marks.find(({ type }) => type === 'leader');
      const crash = (first?.at ?? 0) + 200 * MS;
      const trace = seen(
        crash + SECOND,
        withRecordedAction(calm.run, crash, { type: 'crash', server: first?.server ?? 1 }),
      );
      const marks = trace.marks.filter(({ at, type }) => at > crash && (type === 'election' || type === 'leader'));
      const won = marks.find(({ type }) => type === 'leader');
      const stood = marks.find(({ type, server }) => type === 'election' && server === won?.server);
      expect(watched(trace, crash, marks[0].at)).toBeGreaterThan(2000);
      expect(watched(trace, crash, marks[0].at)).toBeLessThan(7000);
      expect(watched(trace, stood?.at ?? 0, won?.at ?? 0)).toBeGreaterThan(3000);
    }
  });

  test.each([1, 2, 3, 4, 5])('leaves two seconds for the journey of a write to S%i, whoever leads', (to) => {
    const operation = { type: 'put', key: 'x', value: '1' } as const;
    const asked = 600 * MS;
    const trace = seen(
      SECOND,
      withRecordedAction(createRaftRun(3), asked, { type: 'clientRequest', client: 1, operation, to }),
    );
    const journey = transitionsBetween(trace, asked, SECOND);
    const answer = journey.find(({ events }) => events.some(({ type }) => type === 'return'));
    expect(watched(trace, asked, answer?.at ?? 0)).toBeGreaterThan(2000);
    for (let time = asked; time < (answer?.at ?? 0); time += MS) expect(autoSpeedAt(trace, time)).toBeLessThan(1 / 40);
  });

  test('follows the heartbeats of a leader, else the timeouts', () => {
    const timing = { electionMin: 10_000 * MS, electionMax: 20_000 * MS, heartbeat: 75 * MS };
    const patient = withRecordedAction(createRaftRun(3, { ...config, timing }), 20 * MS, {
      type: 'expireTimer',
      server: 1,
    });
    const trace = seen(400 * MS, patient);
    expect(autoSpeedAt(trace, 400 * MS)).toBeCloseTo(1 / 25);
    const leaderless = withRecordedAction(patient, 200 * MS, { type: 'crash', server: 1 });
    expect(autoSpeedAt(seen(400 * MS, leaderless), 400 * MS)).toBeCloseTo(10_000 / 150 / 25);
  });

  test('scales with the timing of the run', () => {
    const timing = { electionMin: 1500 * MS, electionMax: 3000 * MS, heartbeat: 750 * MS };
    const slow = createTrace(createRaftRun(3, { ...config, timing }));
    expect(autoSpeedAt(slow, 10 * MS)).toBeCloseTo(10 / 5);
  });

  test('advances a frame by an amount between the speeds at its ends', () => {
    for (let time = 0; time < 2000 * MS; time += 61 * MS) {
      const length = virtualTimeAtAutoSpeed(whole, time, 16);
      const end = autoSpeedAt(whole, time + Math.round(length));
      const [least, most] = [autoSpeedAt(whole, time), end].sort((a, b) => a - b);
      expect(length / MS / 16).toBeGreaterThan(least * 0.8);
      expect(length / MS / 16).toBeLessThan(most * 1.2);
    }
  });
});
