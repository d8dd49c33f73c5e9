import { expect, test } from 'vitest';
import { frameAt } from '../../engine/trace/frame-at';
import { stillOfChapter } from '../../testing/pictures/chapter-films';
import { factsOfMark } from './mark-facts';

test('an entry that only a misled follower considers committed is not described as committed', async () => {
  const { trace, time } = (await stillOfChapter('tour-2', 'appended')).moment;
  const factsAt = (server: number) =>
    factsOfMark(trace, frameAt(trace, time), { type: 'entries', server, from: 2, count: 1 });
  expect([1, 3].map(factsAt)).toMatchObject([{ state: 'minority' }, { state: 'known' }]);
});
