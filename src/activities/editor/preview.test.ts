import { expect, test } from 'vitest';
import { viewOfStep } from '../../steps/step-stage';
import { previewOf } from './preview';

test.each([
  ['a caption with no lines of its own doesn’t label the setup', '> S3 is down.', 0],
  ['the picture before the first caption does', '> S3 restarts.\nrestart S3', 1],
])('%s', (_, step, played) => {
  const { steps } = previewOf(`servers 3\nS2 times out, not sent\ncrash S3\n${step}`).preview ?? expect.fail();
  expect(Math.sign(steps[1].time - (viewOfStep(steps[1], steps).playedFrom ?? Number.NaN))).toBe(played);
});
