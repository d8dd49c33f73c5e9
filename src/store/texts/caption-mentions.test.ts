import { expect, test } from 'vitest';
import { mentionsInCaption, splitCaption } from './caption-mentions';

const NOTHING = { disk: false, client: false };

test('a caption names servers, disks and clients, in both languages', () => {
  const said = 'Entry 2 is on S1 and S3. S3 lacks entries 4 to 6; x←2 is from S1.';
  expect(mentionsInCaption(said)).toEqual({ servers: [1, 3], ...NOTHING });
  expect(mentionsInCaption('S5 没有条目 3，条目 7 到 8 也没有：y←茶。')).toEqual({
    servers: [5],
    ...NOTHING,
  });
  expect(mentionsInCaption('Nobody leads term 3.')).toEqual({ servers: [], ...NOTHING });
  expect(mentionsInCaption('The client waits for the disk.')).toMatchObject({ disk: true, client: true });
  expect(mentionsInCaption('客户端在等磁盘。')).toMatchObject({ disk: true, client: true });
  expect(mentionsInCaption('S4 keeps it in memory. Raft would write it to disk.').disk).toBe(false);
  expect(
    splitCaption(said)
      .map(({ text }) => text)
      .join(''),
  ).toBe(said);
});
