import { expect, test } from 'vitest';
import { draw } from '../../../draw';
import { en } from '../../../testing/wording';

const LOSES = 'without election-restriction / servers 3 / elect S1 / write k=7 at S1, only to S3 / crash S1';
const SPLITS = 'without one-vote-per-term / servers 3 / cut between S1 and S3 / elect S1 / elect S3 in term 1';
const FORGETS =
  'servers 3 / without fsync-before-reply / S1 times out / slow disk S2 S3 5000 ms / write x=1 at S1 / crash all / restart all / S2 times out';

const { broken, twoLeaders } = en.stage.verdicts;
const MISSING = broken('leaderCompleteness');

/** The words of a story's last picture, as a step with a caption and as an export without one. */
const lastPicturesOf = (story: string): string[] =>
  (['all', undefined] as const).map(
    (step) =>
      draw(story.replaceAll(' / ', '\n'), { step })
        .split(/<g transform="translate\(-?\d+ -?\d+\)">/)
        .at(-1) ?? '',
  );

test.each([
  [`${LOSES} / > Later. / elect S2 / wait 1000 ms`, MISSING],
  [`${LOSES} / > A wrong answer has no place in the picture. / elect S2 / write j=1 / read k / wait 1000 ms`, MISSING],
  [`${SPLITS} / isolate S2 / wait 1000 ms`, twoLeaders(1)],
])('damage that lasts stays marked: %s', (story, mark) => {
  for (const picture of lastPicturesOf(story)) expect(picture).toContain(`>${mark}<`);
});

test('the server that has the committed entry isn’t said to be missing it', () => {
  expect(lastPicturesOf(`${LOSES} / elect S2`)[1]).toContain('>compare index 1 on S1 and S2<');
});

test.each([
  [`${LOSES} / wipe S1 / elect S2 / wait 1000 ms`, 'compare index 1 on S2 and S3'],
  [`${LOSES} / wipe S1 / wipe S3 / elect S2 / wait 1000 ms`, 'at index 1 on S2'],
])('the leader is compared only with a server that still has the entry: %s', (story, hint) => {
  expect(lastPicturesOf(story)[1]).toContain(`>${hint}<`);
});

test.each([
  [`${LOSES} / > It crashes at once. / elect S2 / crash S2`, MISSING],
  [`${LOSES} / > A server with the entry takes over. / elect S2 / elect S3 / wait 1000 ms`, MISSING],
  [`${FORGETS} / write y=2 at S2 / read x at S2`, MISSING],
  [`${FORGETS} / write y=2 at S2`, 'compare index'],
  [`${SPLITS} / crash S1`, twoLeaders(1)],
])('damage that is gone isn’t marked: %s', (story, mark) => {
  for (const picture of lastPicturesOf(story)) expect(picture).not.toContain(mark);
});
