import { expect, test } from 'vitest';
import { frameAt } from '../../engine/trace/frame-at';
import { traceOfStep } from '../../steps/step-stage';
import { stepsOfChapter } from '../../testing/pictures/chapter-films';
import { factsOfMark } from './mark-facts';

test('an entry that only a misled follower considers committed is not described as committed', async () => {
  const step = (await stepsOfChapter('tour-2')).find(({ id }) => id === 'appended') ?? expect.fail();
  const trace = traceOfStep(step);
  const factsAt = (server: number) =>
    factsOfMark(trace, frameAt(trace, step.time), { type: 'entries', server, from: 2, count: 1 });
  expect([1, 3].map(factsAt)).toMatchObject([{ state: 'minority' }, { state: 'known' }]);
});
