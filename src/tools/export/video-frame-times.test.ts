import { expect, test } from 'vitest';
import { createRaftRun, MILLISECOND } from '../../engine/sim';
import { autoSpeedAt } from '../../engine/trace/auto-speed';
import { createTrace } from '../../engine/trace/trace-operations';
import { MAX_VIDEO_FRAMES, videoFrameTimes, videoFrameTimesUpTo } from './video-frame-times';

const MS = MILLISECOND;
const still = { loop: null, auto: false, rate: 1 / 20 };

test('a film continues from here at the speed of the page', () => {
  const times = videoFrameTimes(createTrace(createRaftRun(3)), 100 * MS, still);
  expect(times[0]).toBe(100 * MS);
  expect(times[1] - times[0]).toBe(4 * MS);
  expect(times.length).toBe(100);
});

test('a film of a loop covers exactly the loop, and has a limited length', () => {
  const trace = createTrace(createRaftRun(3));
  const times = videoFrameTimes(trace, 0, { ...still, loop: { from: 50 * MS, to: 90 * MS } });
  expect([times[0], times.at(-1)]).toEqual([50 * MS, 90 * MS]);
  expect(videoFrameTimes(trace, 0, { ...still, rate: 1 / 200, loop: { from: 0, to: 9000 * MS } }).length).toBe(
    MAX_VIDEO_FRAMES,
  );
});

test('a film slows down at decisive moments if the page does', () => {
  const trace = createTrace(createRaftRun(3));
  const times = videoFrameTimes(trace, 0, { ...still, auto: true });
  const lengths = times.slice(1).map((time, i) => time - times[i]);
  const slowest = times[lengths.indexOf(Math.min(...lengths))];
  expect(autoSpeedAt(trace, slowest)).toBeLessThan(1 / 20);
  expect(Math.max(...lengths)).toBeGreaterThan(3 * Math.min(...lengths));
});

test('a film up to here ends here, and reaches back to the start or as far as it can', () => {
  const trace = createTrace(createRaftRun(3));
  expect(videoFrameTimesUpTo(trace, 10 * MS, still)).toEqual([0, 4 * MS, 8 * MS, 10 * MS]);
  expect(videoFrameTimesUpTo(trace, 0, still)).toEqual([0]);
  const late = videoFrameTimesUpTo(trace, 20_000 * MS, { ...still, auto: true });
  expect(late.length).toBe(MAX_VIDEO_FRAMES);
  expect(late.at(-1)).toBe(20_000 * MS);
  expect(late).toEqual([...new Set(late)].sort((a, b) => a - b));
});
