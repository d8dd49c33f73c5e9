import { expect, test } from 'vitest';
import { createRaftRun, defaultRunConfig, MILLISECOND, SECOND, withRecordedAction } from '../../engine/sim';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { createFramePublisher } from './frame-publisher';
import type { Playhead } from './playhead';

const config = defaultRunConfig(5);
const calm = createRaftRun(3, { ...config, clients: { ...config.clients, interval: 10 * MILLISECOND } });

/** Plays a run, by default a busy one, on a display with 60 frames a second. */
function playing(run = calm) {
  const trace: Trace = createTrace(run);
  const playhead = { trace, time: SECOND } as { -readonly [K in keyof Playhead]: Playhead[K] };
  const publisher = createFramePublisher(playhead);
  let now = 0;
  const frame = (late = 0) => {
    now += 17 + late;
    playhead.time += MILLISECOND;
    extendTrace(trace, playhead.time);
    const isTick = publisher.move(now, true);
    if (isTick) publisher.tick(now, true);
    return isTick;
  };
  return { publisher, frame, now: () => now, time: () => playhead.time };
}

test('all that is read changes in the same frame, at most five times a second', () => {
  const { publisher, frame, now } = playing();
  const calls: string[] = [];
  for (const name of ['a', 'b', 'c', 'd', 'e']) {
    publisher.subscribeTransition(({ time }) => calls.push(`${name} ${time}`));
  }
  publisher.subscribeTick((time) => calls.push(`time ${time}`));
  const at: number[] = [];
  publisher.subscribeTransition(() => at.push(now()));
  for (let i = 0; i < 200; i++) {
    const isTick = frame();
    const { time } = publisher.settledFrame();
    const names = calls.length === 1 ? ['time'] : ['a', 'b', 'c', 'd', 'e', 'time'];
    expect(calls.splice(0)).toEqual(isTick ? names.map((name) => `${name} ${time}`) : []);
  }
  const gaps = at.slice(1).map((one, i) => one - at[i]);
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(180);
  expect(Math.max(...gaps)).toBeLessThan(200);
});

test('on a slow device, what is read changes less often', () => {
  const { frame, now } = playing();
  const at: number[] = [];
  for (let isTick = false, i = 0; i < 100; i++) {
    isTick = frame(isTick ? 43 : 0);
    if (isTick) at.push(now());
  }
  const gaps = at.slice(2).map((one, i) => one - at[i + 1]);
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(990);
  expect(Math.max(...gaps)).toBeLessThan(1020);
});

test('a device is slow after two late ticks in a row, until one is in time or playback ends', () => {
  const { publisher, frame, now } = playing();
  const isSlowAfter = (late: number) => {
    while (!frame());
    frame(late);
    frame();
    return publisher.isSlow();
  };
  expect([43, 0, 43, 43, 43, 0, 43, 43].map(isSlowAfter)).toEqual([
    false,
    false,
    false,
    true,
    true,
    false,
    false,
    true,
  ]);
  publisher.move(now(), false);
  expect(publisher.isSlow()).toBe(false);
});

test('on a slow device, a crash is shown almost as soon as on others', () => {
  const crash = SECOND + 700 * MILLISECOND;
  const { publisher, frame, now, time } = playing(withRecordedAction(calm, crash, { type: 'crash', server: 2 }));
  const seen: number[] = [];
  publisher.subscribeTransition(({ servers }) => {
    if (servers[1].status === 'crashed') seen.push(now());
  });
  let crashed = 0;
  for (let isTick = false; seen.length === 0;) {
    isTick = frame(isTick ? 43 : 0);
    if (crashed === 0 && time() >= crash) crashed = now();
  }
  expect(seen[0] - crashed).toBeLessThanOrEqual(200);
});

test('what happens after some quiet is shown in its own frame', () => {
  const quiet = createRaftRun(3, { ...config, clients: { ...config.clients, interval: 0 } });
  const crash = SECOND + 300 * MILLISECOND;
  const { publisher, frame, time } = playing(withRecordedAction(quiet, crash, { type: 'crash', server: 2 }));
  const seen: number[] = [];
  publisher.subscribeTransition(({ servers }) => {
    if (servers[1].status === 'crashed') seen.push(time());
  });
  while (time() < crash + 100 * MILLISECOND) frame();
  expect(seen[0]).toBe(crash);
});
