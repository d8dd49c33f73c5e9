import { expect, test } from 'vitest';
import { mentionsInCaption, splitCaption } from './caption-mentions';

const NOTHING = { disk: false, client: false, allLogs: false };

test('a caption names servers, entries and commands, in both languages', () => {
  const said = 'Entry 2 is on S1 and S3. S3 lacks entries 4 to 6; x←2 is from S1.';
  expect(mentionsInCaption(said)).toEqual({ servers: [1, 3], entries: [2, 4, 5, 6], commands: ['x←2'], ...NOTHING });
  expect(mentionsInCaption('S5 没有条目 3，条目 7 到 8 也没有：y←茶。')).toEqual({
    servers: [5],
    entries: [3, 7, 8],
    commands: ['y←茶'],
    ...NOTHING,
  });
  expect(mentionsInCaption('Nobody leads term 3.')).toEqual({ servers: [], entries: [], commands: [], ...NOTHING });
  expect(mentionsInCaption('The client waits for the disk.')).toMatchObject({ disk: true, client: true });
  expect(mentionsInCaption('客户端在等磁盘。')).toMatchObject({ disk: true, client: true });
  expect(mentionsInCaption('S4 keeps it in memory. Raft would write it to disk.').disk).toBe(false);
  for (const all of ['Every log agrees.', 'All seven logs are equal.', '所有日志都一致。', '五份日志都有了。']) {
    expect(mentionsInCaption(all).allLogs).toBe(true);
  }
  expect(
    splitCaption(said)
      .map(({ text }) => text)
      .join(''),
  ).toBe(said);
});
