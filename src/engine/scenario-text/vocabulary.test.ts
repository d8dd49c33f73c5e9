import { describe, expect, test } from 'vitest';
import { scenarioErrorTexts } from '../../i18n/en/scenario-text/scenario-errors';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { runFromJson, runToJson } from '../share/run-json';
import { decodeRun, encodeRun } from '../share/run-link';
import { type ActionType, MILLISECOND, simulateRaftRun } from '../sim';
import { compileLesson } from '.';

const LED = 'servers 3\nelect S1\nwrite x←1 at S1\n';
const sceneOf = (text: string) => lessonOrThrow(text).scenes[0];
function factsOf(text: string) {
  const { run, end } = sceneOf(text);
  return clusterFacts(run, end);
}
function errorOf(line: string): string {
  const lesson = compileLesson(LED + line);
  return lesson.ok ? '' : scenarioErrorTexts.problem(lesson.error);
}

const SENT = ['S1 sends heartbeats, until sent\n', 'S1 发送心跳，直到发出\n'];

/**
 * Example lines for every simulator action. A new action fails the type check until it has lines here, or a reason for
 * having none.
 */
const LINES: Record<ActionType, readonly [en: string, zh: string] | { readonly reason: string }> = {
  crash: ['crash S2', 'S2 宕机'],
  restart: ['crash S2\nrestart S2', 'S2 宕机\nS2 重启'],
  pause: ['pause S2', 'S2 暂停'],
  resume: ['pause S2\nresume S2', 'S2 暂停\nS2 恢复'],
  wipe: ['wipe S2', '清空 S2 的磁盘'],
  expireTimer: ['S2 times out', 'S2 超时'],
  setClock: ['clock S2 150%\nclock S2 5 ms behind', '时钟 S2 150%\n时钟 S2 慢 5 毫秒'],
  setDisk: ['slow disk S2 4 s', 'S2 的磁盘耗时 4 秒'],
  partition: ['cut S1 | S2 S3', '分区 S1 | S2 S3'],
  isolate: ['isolate S2', 'S2 断网'],
  rejoin: ['isolate S2\nrejoin S2', 'S2 断网\nS2 重新联网'],
  cut: ['cut S1 to S2', '切断 S1 -> S2'],
  repair: ['cut S1 to S2\nrepair between S1 and S2', '切断 S1 到 S2\n修复 S1 和 S2 之间的链路'],
  heal: ['heal', '网络恢复'],
  hold: ['hold S1 to S2', '扣住S1发给S2的消息'],
  release: ['hold S1 to S2\nrelease S1 to S2', '扣住 S1 到 S2\n放行 S1 到 S2'],
  setNetwork: ['loss 12.5%', '丢包率12.5％'],
  setLink: ['duplication S1 to S2 20%', '重复率 S1 到 S2 20%'],
  setTiming: ['heartbeat 50 ms', '心跳间隔 50 毫秒'],
  drop: [`${SENT[0]}drop S1 to S2`, `${SENT[1]}丢弃 S1 到 S2 的消息`],
  duplicate: [`${SENT[0]}duplicate S1 to S2`, `${SENT[1]}重复 S1 到 S2 的消息`],
  deliver: [`${SENT[0]}deliver S1 to S2`, `${SENT[1]}送达 S1 到 S2 的消息`],
  clientRequest: ['read x at S2', '从 S2 读取 x'],
  retryRequest: ['write at S1, answer lost\nretry', '向 S1 写入，给客户端的回复丢失\n重试'],
  crashClient: ['crash client 2', '客户端 2 宕机'],
  restartClient: ['crash client\nrestart client', '客户端宕机\n客户端重启'],
  setElectionTimeout: ['timeout S2 99 ms', '超时时间 S2 99 毫秒'],
  setElectionMin: ['timeout S2 99 ms', '超时时间 S2 99 毫秒'],
  askVote: ['S2 times out, only to nobody\nS2 asks S3 for its vote', 'S2 超时，谁也收不到\nS2 向 S3 拉票'],
  setOptions: ['priority S2 3', 'S2 的优先级是 3'],
  addServer: ['add S4', '加入 S4'],
  changeMembers: ['remove S3', '移除 S3'],
  transfer: ['transfer leadership to S2', '把领导权交给 S2'],
  compact: ['snapshot S1', 'S1 生成快照'],
  decide: ['S2 refuses the vote', 'S2 拒绝投票'],
  setRoundTrip: { reason: 'It needs sites, which have tests of their own.' },
  awaitHeartbeats: { reason: '“wait” adds it if a follower is far away.' },
  resetLink: { reason: 'Only a hand-over or a control undoes a line.' },
  resetTimeout: { reason: 'Only a hand-over or a control undoes a line.' },
  setClientTimeout: { reason: 'A scenario’s clients don’t retry.' },
  talk: { reason: '“S1 times out, only to S2” says the same.' },
  submit: { reason: '“write at S1, only to nobody” says the same.' },
  letRun: { reason: 'The cluster does this by itself.' },
  lead: { reason: 'The cluster does this by itself.' },
  alignTimers: { reason: '“S2 and S3 time out” says the same.' },
  spreadTimers: { reason: 'A text says who times out first, or gives each server its timeout.' },
  setClients: { reason: 'Only what the text says happens, so a client makes no requests of its own.' },
  inGroup: { reason: 'A text has one table of logs, and so one group.' },
};

test.each(Object.entries(LINES).flatMap(([type, lines]) => ('reason' in lines ? [] : { type, lines })))(
  'the action $type has a line in both languages, and its run fits a link',
  ({ type, lines }) => {
    const [en, zh] = lines.map((text) => sceneOf(`with check-quorum\n${LED}${text}`).run);
    const before = sceneOf(`with check-quorum\n${LED}`).run.actions.length;
    expect(en.actions.slice(before).map(({ action }) => action.type)).toContain(type);
    expect(zh.actions).toEqual(en.actions);
    expect(decodeRun(encodeRun(en))).toEqual({ ok: true, value: en });
  },
);

test.each([
  ['write x←2 at S2', { words: '1 2 / 1 2 / 1 2', commits: '2 1 1' }],
  ['write x←2 at S2, only to S3', { words: '1 2 / 1 / 1 2', commits: '2 0 1' }],
  ['read x at S3', { answers: expect.stringMatching(/ 1$/) }],
  ['S2 times out, only to nobody\nwrite x←2 at S2', { words: '1 / 1 / 1', answers: expect.stringMatching(/\?$/) }],
  ['transfer leadership to S2', { roles: 'f2 l2 f2' }],
  ['write x←2 at S1, only to S3\ntransfer leadership to S2', { roles: 'f2 l2 f2', words: '1 2 / 1 2 / 1 2' }],
  ['priority S3 2\nwait 200 ms', { roles: 'f2 f2 l2' }],
  ['loss 100%\ndelay 5 ms\nwrite x←2 at S1', { words: '1 2 / 1 / 1' }],
  ['loss S1 to S2 100%\ndelay 5 ms\nwrite x←2 at S1', { words: '1 2 / 1 / 1 2' }],
  ['hold S1 to S2\nwrite x←2 at S1', { words: '1 2 / 1 / 1 2' }],
  ['hold S1 to S2\nwrite x←2 at S1\nrelease S1 to S2', { words: '1 2 / 1 2 / 1 2' }],
  ['write x←2 at S1, until S1 hears\ngo on until sent\ndrop S1 to S3\ngo on', { words: '1 2 / 1 2 / 1' }],
])('%j has its effect', (lines, facts) => expect(factsOf(LED + lines)).toMatchObject(facts));

test('a slow disk delays a write only if the majority needs it', () => {
  const tookWith = (slow: string) => {
    const { from, at } = sceneOf(`${LED}slow disk ${slow} 400 ms\n> Go.\nwrite at S1, until the client hears`).steps[0];
    return (at - from) / MILLISECOND;
  };
  expect(tookWith('S3')).toBeLessThan(100);
  expect(tookWith('S2 S3')).toBeGreaterThan(400);
});

test('a clock keeps its speed when it is set ahead', () => {
  const { run, end } = sceneOf(`${LED}clock S2 150%\nclock S2 5 ms ahead`);
  expect(simulateRaftRun(run, end).hosts[1]).toMatchObject({ clockRate: 1_500_000, clockOffset: 5000 });
});

describe('two servers', () => {
  const text = 'servers 2\nelect S1\ncrash S2\nwrite x←1 at S1';

  test('commit nothing when one is down', () => expect(factsOf(text)).toMatchObject({ terms: '1 -', commits: '0 0' }));

  test.each([text, `${text}\n${'write at S1\n'.repeat(20)}`])('fit links and files, case %#', (typed) => {
    const { run } = sceneOf(typed);
    expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
    expect(runFromJson(runToJson(run))).toEqual({ ok: true, value: run });
  });
});

test.each([
  ['S1 crashes.', 'crash S1'],
  ['restore the network', 'heal'],
  ['S2 and S3 crash', 'crash S2 S3'],
  ['the leader dies\nS1 comes back', 'crash S1\nrestart S1'],
  ['S3 loses its disk', 'wipe S3'],
  ['cut S1 to all', 'cut S1 to S2 S3'],
  ['cut S2->S1', 'cut S2 to S1'],
  ['cut S1 <- S2', 'cut S2 to S1'],
  ['cut S1 <-> S3', 'cut between S1 and S3'],
  ['delay S1 → S3 90 ms', 'delay S1 to S3 90 ms'],
  ['hold back the messages from S1 to S2', 'hold S1 to S2'],
  ['lose 30% of messages', 'loss 30%'],
])('%j means %j', (other, usual) => expect(sceneOf(LED + other).run.actions).toEqual(sceneOf(LED + usual).run.actions));

test('an error names its cause', () => {
  expect(errorOf('restore S3 from backup')).toMatchInlineSnapshot(
    `"“restore S3 from backup” isn’t supported. The simulator has no backups. To erase a server’s disk, use “wipe”."`,
  );
  expect(errorOf('corrupt S2')).toMatchInlineSnapshot(
    `"“corrupt S2” isn’t supported. The simulator never corrupts data, and its servers never lie. To erase a server’s disk, use “wipe”."`,
  );
  expect(errorOf('S2 的磁盘满了')).toMatchInlineSnapshot(
    `"“S2 的磁盘满了” isn’t supported. Simulated disks never fill up, but you can stall one with “slow disk”."`,
  );
  expect(errorOf('upgrade S1')).toMatchInlineSnapshot(
    `"“upgrade S1” isn’t recognized. Actions look like “S1 times out”, “write x=1 at S1”, or “crash S1”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('shop for disks')).toMatchInlineSnapshot(
    `"“shop for disks” isn’t recognized. Actions look like “S1 times out”, “write x=1 at S1”, or “crash S1”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('升级节点 S1')).toMatchInlineSnapshot(
    `"“升级节点 S1” isn’t recognized. Actions look like “S1 times out”, “write x=1 at S1”, or “crash S1”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('Everything is fine.')).toMatchInlineSnapshot(
    `"“Everything is fine.” isn’t recognized. Actions look like “S1 times out”, “write x=1 at S1”, or “crash S1”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('slow disk S1')).toMatchInlineSnapshot(
    `"“slow disk S1” isn’t recognized. Write it like “slow disk S1 400 ms”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('slow network')).toMatchInlineSnapshot(
    `"“slow network” isn’t recognized. Write it like “delay 10 ms” or “delay S1 to S2 90 ms”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('wpie S3')).toMatchInlineSnapshot(`"“wpie S3” isn’t recognized. Did you mean “wipe S3”?"`);
  expect(errorOf('S3 has priority 2')).toMatchInlineSnapshot(
    `"“S3 has priority 2” isn’t recognized. Did you mean “priority S3 2”?"`,
  );
  expect(errorOf('client sends x=1 to S1')).toMatchInlineSnapshot(
    `"“client sends x=1 to S1” isn’t recognized. Did you mean “write x=1 at S1”?"`,
  );
  expect(errorOf('S1 sends its log to S2')).toMatchInlineSnapshot(
    `"“S1 sends its log to S2” isn’t recognized. Did you mean “copy S1 to S2”?"`,
  );
  expect(errorOf('S1 sends hartbeats')).toMatchInlineSnapshot(
    `"“S1 sends hartbeats” isn’t recognized. Did you mean “S1 sends heartbeats”?"`,
  );
  expect(errorOf('S1 sends flowers')).toMatchInlineSnapshot(
    `"“S1 sends flowers” isn’t recognized. Actions look like “S1 times out”, “write x=1 at S1”, or “crash S1”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('S1 takes over')).toMatchInlineSnapshot(
    `"“S1 takes over” isn’t recognized. Actions look like “S1 times out”, “write x=1 at S1”, or “crash S1”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('S2 is partitioned')).toMatchInlineSnapshot(
    `"“S2 is partitioned” isn’t recognized. Did you mean “isolate S2”?"`,
  );
  expect(errorOf('split into two groups')).toMatchInlineSnapshot(
    `"“split into two groups” isn’t recognized. Write it like “cut S1 | S2 S3” or “cut S1 to S2” or “cut between S1 and S2”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('heartbeats every 50 ms')).toMatchInlineSnapshot(
    `"“heartbeats every 50 ms” isn’t recognized. Did you mean “heartbeat 50 ms”?"`,
  );
  expect(errorOf('S2 truncates its log')).toMatchInlineSnapshot(
    `"“S2 truncates its log” describes an outcome, and the simulator decides those. To show it as a caption, start the line with “>”."`,
  );
  expect(errorOf('loss 120%')).toMatchInlineSnapshot(`"A loss or duplication rate can be at most 100%."`);
  expect(errorOf('clock S1 0%')).toMatchInlineSnapshot(`"A clock’s speed must be between 1% and 10000%."`);
  expect(errorOf('drop S1 to S2')).toMatchInlineSnapshot(
    `"No message from S1 to S2 is in flight. Stop an earlier line while one is on its way, with “, until S1 hears” for a write or a reply, or “, until sent” for a timeout or a heartbeat."`,
  );
  expect(errorOf('release S1 to S2')).toMatchInlineSnapshot(
    `"Messages from S1 to S2 aren’t being held. End the action that sends them with “, held for S2”."`,
  );
  expect(errorOf('cut S1\nrejoin S1')).toMatchInlineSnapshot(
    `"S1 is running, but some of its messages can’t get through. To bring it back, write “heal”."`,
  );
  expect(errorOf('transfer leadership to S1')).toMatchInlineSnapshot(
    `"S1 is already the leader. Choose a different server or remove this line."`,
  );
  expect(errorOf('priority S2 0\nelect S2')).toMatchInlineSnapshot(
    `"S2 has priority 0, so it never starts an election. Raise its priority first."`,
  );
  expect(errorOf('crash client\nwrite at S1')).toMatchInlineSnapshot(
    `"The client is down. Add “restart client” before this line."`,
  );
});
