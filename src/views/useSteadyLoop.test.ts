import { expect, test } from 'vitest';
import { loadTour } from '../activities/chapter/load-lesson';
import { frameAt, serverClocksAt } from '../engine/trace/frame-at';
import { traceOfStep } from '../steps/step-stage';
import { timeInLoop } from './useSteadyLoop';

test('a steady step’s loop ends as it began, with the same leader and timers', async () => {
  const steady = (await loadTour('en', 'tour')).steps.filter(({ isSteady }) => isSteady);
  expect(steady.map(({ id }) => id)).toEqual(['heartbeats', 'calm']);
  for (const step of steady) {
    const trace = traceOfStep(step);
    const [end, start] = [1.999, 2].map((rounds) => {
      const time = timeInLoop(step, rounds);
      const frame = frameAt(trace, time);
      expect(frame.servers.map(({ role }) => role)).toEqual(['leader', 'follower', 'follower']);
      return serverClocksAt(trace, frame, time).map(({ timer }) => timer?.fraction ?? 0);
    });
    expect(end).toEqual(start.map((left) => expect.closeTo(left, 1)));
    expect(start[1]).toBeGreaterThan(0);
  }
});
