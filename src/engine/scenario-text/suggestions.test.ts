/** Authors copy what we suggest, so these tests follow each suggestion and check what it does to the cluster. */
import { expect, test } from 'vitest';
import { scenarioErrorTexts as en } from '../../i18n/en/scenario-text/scenario-errors';
import { scenarioErrorTexts as zh } from '../../i18n/zh/scenario-text/scenario-errors';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { simulateRaftRun } from '../sim';
import { compileLesson, compileScenario } from '.';
import { REWORDINGS, suggestionFor } from './syntax/unknown-lines';

const START = 'servers 5\nelect S1\nwrite a=1\nwrite b=1, only to nobody\nwrite c=1, only to nobody';

function outcomeOf(...lines: string[]) {
  const [{ run, notes }] = lessonOrThrow([START, ...lines].join('\n')).scenes;
  return { actions: run.actions, config: run.config, notes };
}

function errorOf(...lines: string[]) {
  const result = compileLesson([START, ...lines].join('\n'));
  if (result.ok) throw new Error(`“${lines.at(-1)}” was accepted.`);
  return result.error;
}

const CASES: readonly (readonly [meant: string, typed: readonly string[], before?: string])[] = [
  ['crash S2 S3', ['stop S2 and S3', 'S2 and S3 fail', 'S2 和 S3 挂了']],
  ['crash all', ['power outage', 'all servers lose power', '全部断电']],
  ['restart S2 S3', ['revive S2, S3', 'S2 and S3 are back', 'S2 和 S3 上线'], 'crash S2 S3'],
  ['crash S2 S3\nrestart S2 S3', ['reboot S2 and S3', 'S2 and S3 reboot']],
  ['wipe S2 S3', ['erase S2 and S3', 'S2 and S3 lose their data']],
  ['pause S2 S3', ['freeze S2 and S3', 'S2 and S3 hang', 'S2 和 S3 卡住了']],
  ['resume S2 S3', ['unpause S2 and S3'], 'pause S2 S3'],
  ['isolate S2', ['unplug S2', 'partition S2', 'S2 is cut off', 'S2 掉线了'], 'cut S5'],
  ['rejoin S2', ['reconnect S2', 'heal S2', 'S2 reconnects', 'S2 重连', 'S2 重新加入'], 'isolate S2'],
  ['timeout S2 300 ms', ['S2 timeout 300 ms', 'S2 times out after 300 ms']],
  ['timeout 100-200 ms', ['election timeout 100-200ms', 'election timeout: 100-200 ms']],
  [
    'timeout 1000 to 2000 ms',
    ['election timeout 1000ms', 'set the election timeout to 1 s', '--election-timeout=1000', '选举超时:1000 毫秒'],
  ],
  ['wait until S2 leads', ['等待 直到 S2 当选', '等待，直到S2当选'], 'crash S1\ntimeout S2 100 ms'],
  ['cut S1 <-> S2 S3', ['disconnect S1 from S2 and S3', 'S1 is partitioned from S2 and S3']],
  ['cut S1 <-> S2 S3 S4', ['the leader is cut off from S2, S3, and S4']],
  ['cut S1 S2 | S3 S4 S5', ['split S1 and S2 | S3, S4 and S5']],
  ['elect S2', ['S2 becomes the leader', 'S2 成为领导者']],
  ['elect S2 in term 4', ['S2 wins term 4']],
  [
    'S2 times out',
    ['S2 campaigns', 'S2 timed out', 'S2 成为候选人', 'timeout S2', 'time out S2', 'trigger timeout on S2', '超时 S2'],
  ],
  ['S2 and S3 time out', ['timeout S2 and S3']],
  ['S1 sends heartbeats', ['heartbeat S1']],
  ['S2 asks S3 for its vote', ['S2 requests a vote from S3'], 'S2 times out, only to nobody'],
  ['S1 sends heartbeats, only to S2 S3', ['S1 sends a heartbeat to S2 and S3']],
  ['copy S1 to S2 S3', ['S1 replicates to S2 and S3', 'replicate S1 to S2 and S3', 'S1 同步给 S2 和 S3']],
  ['copy S1 to S2 S3 up to entry 2', ['S1 sends entry 2 to S2 and S3']],
  ['write y=7 at S2', ['client sends y=7 to S2', 'write y=7 to S2', 'wirte y=7 at S2']],
  ['write y=7', ['put y=7', '设置 y=7']],
  ['read a at S2', ['get a from S2']],
  ['read a', ['the client reads a']],
  ['add S6 S7', ['S6 and S7 join', 'S6 和 S7 加入集群']],
  ['remove S4 S5', ['S4 and S5 leave the cluster', 'S4 和 S5 退出集群']],
  ['priority S2 3', ['S2 has priority 3']],
  ['wait 40 ms', ['sleep 40 ms', '40 ms later']],
  ['heartbeat 40 ms', ['heartbeats every 40 ms']],
  ['write y=7 at S2', ['write S2 y=7', 'S2 writes y=7', 'write y 7 at S2', '写入 S2 y=7', 'S2 写入 y=7']],
  ['write tea at S2', ['write S2 tea']],
  ['read a at S2', ['read S2 a', 'S2 reads a']],
  ['retry at S2', ['retry b=1 at S2']],
  [
    'S2 times out, only to S3',
    ['vote S3 S2', 'S3 votes for S2', 'requestvote S2 S3', 'S2 times out, to S3', '投票 S3 S2', 'S3 投票给 S2'],
  ],
  ['S2 times out, until S3 answers', ['S2 times out, until S3 replies']],
  ['S2 times out', ['election S2', 'vote for S2', 'S2 requests votes']],
  ['elect S2', ['leader S2', 'leader: S2']],
  ['S1 sends heartbeats', ['S1 heartbeat']],
  ['write x=1 at S1, sent only to S2', ['write x=1 at S1, sent to S2', 'write x=1 at S1, only sent to S2']],
  ['write x=1 at S1, not sent', ['write x=1 at S1, unsent', 'write x=1 at S1, not sent yet', '向 S1 写入 x=1，不发送']],
  ['S1 sends heartbeats, only to S2', ['heartbeat S1 -> S2']],
  ['copy S1 to S2', ['copy S1 S2']],
  ['transfer leadership to S2', ['transfer S1 S2', 'S1 transfers leadership to S2']],
  ['wait until somebody leads', ['wait for a leader'], 'crash S1'],
  ['crash S2', ['S2: crash', 'crash: S2', 'S2 down']],
  ['heal', ['heal all'], 'cut S2'],
  ['cut S1 S2 | S3 S4 S5', ['partition {S1, S2} {S3, S4, S5}', 'partition S1 S2 / S3 S4 S5']],
  ['delay 40 ms', ['latency 40 ms', 'delay 40']],
];

test.for(CASES)('the suggestions that should mean %j do', ([meant, typed, before = '']) => {
  const expected = outcomeOf(before, meant);
  for (const line of typed) {
    const error = errorOf(before, line);
    expect(error, line).toMatchObject({ hint: expect.any(String) });
    expect(outcomeOf(before, ('hint' in error && error.hint) || ''), line).toEqual(expected);
  }
});

const WITHOUT_FSYNC = ['no fsync', 'fsync off', '不用 fsync'];

test.each(WITHOUT_FSYNC)('the suggestion for %j turns that rule off', (line) => {
  const [{ run }] = lessonOrThrow(`${suggestionFor(line)}\nservers 3`).scenes;
  expect(run.config.options.off).toEqual(['ackBeforeFsync']);
});

const OF_TEXT = [
  ['title: A split vote', '# A split vote'],
  ['caption S1 wins', '> S1 wins'],
  ['%% for later', '// for later'],
  ['enable pre-vote', 'with pre-vote'],
  ['arrow S2 -> S1 "Late"', 'point at S2 to S1 "Late"'],
  ['highlight S2 entry 1', 'point at S2 entry 1'],
  ['annotate S2 too late', 'point at S2 "too late"'],
  ['S2 says "Late"', 'point at S2 "Late"'],
  ['高亮 S2', '指向 S2'],
  ['箭头 S2 到 S1', '指向 S2 到 S1'],
  ['S2 说 "太晚了"', '指向 S2 "太晚了"'],
];

test.each(OF_TEXT)('the suggestion for %j is %j', (line, hint) =>
  expect(compileLesson(`servers 3\n${line}`)).toMatchObject({ error: { line: 2, hint } }),
);

test('every suggestion has a case', () => {
  const lines = [...CASES.flatMap(([, typed]) => typed), ...WITHOUT_FSYNC, ...OF_TEXT.map(([line]) => line)];
  const used = lines.map((line) => REWORDINGS.find(([words]) => words.test(line)));
  expect(REWORDINGS.filter((one) => !used.includes(one)).map(([, line]) => line)).toEqual([]);
});

test.each([
  'S1 and S2 are disconnected',
  'S1 and S2 are partitioned',
  'disconnect S1 and S2',
  'partition S1 and S2',
  'reconnect S1 and S2',
  'S2 和 S3 断开',
  'S2 和 S3 重连',
  'S2 syncs to S1',
  'S2 leaves',
  'set currentTerm=3 on S2',
  'wait 2',
])('%j could mean two things, so it gets no suggestion', (line) => expect(suggestionFor(line)).toBeNull());

const adviceIn = (message: string) => [...message.matchAll(/“(.+?)”/g)].at(-1)?.[1] ?? '';

const ABSENCES = [
  ['crash S2', 'restart S2'],
  ['pause S2', 'resume S2'],
  ['isolate S2', 'rejoin S2'],
  ['cut S2', 'heal'],
  ['cut between S1 and S2', 'heal'],
  ['cut S2 to S3', 'heal'],
  ['hold S3 to S2', 'heal'],
  ['S1 sends heartbeats\nremove S2', 'add S2'],
];
const RETURNS = [
  'S2 comes back',
  'restart all',
  'S2 恢复',
  'S2 rejoins the cluster',
  'add S2',
  'repair S2 to S4',
  'release S2 to S4',
  'heal S2',
];

test.each(ABSENCES)('after %j, every other way of bringing S2 back suggests %j', (before, meant) => {
  const refused = RETURNS.filter((line) => !compileLesson([START, before, line].join('\n')).ok);
  expect(refused.length).toBeGreaterThanOrEqual(3);
  for (const line of refused)
    for (const texts of [en, zh])
      expect(outcomeOf(before, adviceIn(texts.problem(errorOf(before, line)))), line).toEqual(outcomeOf(before, meant));
});

test.each([
  ['crash S2 S3', 'S2 and S3 rejoin', 'restart S2 S3'],
  ['crash S2 S3', 'add S2 S3', 'restart S2 S3'],
  ['crash S2 S3', 'reboot S2 and S3', 'restart S2 S3'],
  ['pause S2 S3', 'S2 and S3 are back', 'resume S2 S3'],
  ['isolate S2 S3', 'restart all', 'rejoin S2 S3'],
])('after %j, the advice for %j brings back both servers', (before, line, meant) => {
  for (const texts of [en, zh])
    expect(outcomeOf(before, adviceIn(texts.problem(errorOf(before, line))))).toEqual(outcomeOf(before, meant));
});

test.each([
  ['crash S2', 'wait until S2 leads', 'restart S2\nelect S2'],
  ['isolate S2', 'wait until S2 leads', 'rejoin S2\nelect S2'],
  ['crash S1 S3 S4', 'wait until S2 leads', 'restart S1 S3 S4\nelect S2'],
  ['pause S2', 'wait until S2 times out', 'resume S2\nS2 times out'],
])('after %j, one correction is enough for %j', (before, line, meant) => {
  for (const texts of [en, zh]) {
    const advice = [...texts.problem(errorOf(before, line)).matchAll(/“(.+?)”/g)].map(([, quoted]) => quoted);
    expect(outcomeOf(before, ...advice)).toEqual(outcomeOf(before, meant));
  }
});

test.each([
  ['', 'S1'],
  ['crash S1\ntimeout S3 100 ms', 'S3'],
])('after %j, a wait for S2 to lead says who leads instead', (before, other) => {
  const error = errorOf(before, 'wait until S2 leads');
  expect(error).toMatchObject({ type: 'otherWins', other });
  for (const texts of [en, zh]) expect(() => outcomeOf(before, /“(.+?)”/.exec(texts.problem(error))![1])).not.toThrow();
});

test.each(['wait until S2 times out', 'wait until somebody times out'])(
  'the advice for %j makes S2 time out',
  (line) => {
    for (const texts of [en, zh])
      expect(outcomeOf(adviceIn(texts.problem(errorOf(line))))).toEqual(outcomeOf('S2 times out'));
  },
);

test.each([
  ['crash S2', 'S2 reconnects', 'down'],
  ['pause S2', 'S2 is back', 'paused'],
  ['cut S2', 'S2 上线', 'cutOff'],
  ['crash S1', 'add S1', 'down'],
  ['', 'S2 reconnects', 'notIsolated'],
  ['cut S1', 'wait until S1 times out', 'leaderHasNoTimeout'],
])('after %j, the error for %j comes from the server’s state', (before, line, type) =>
  expect(errorOf(before, line)).toMatchObject({ type }),
);

test('a single scenario gets the same advice as a lesson', () =>
  expect(compileScenario(`${START}\ncrash S2\nS2 reconnects`)).toMatchObject({ error: { type: 'down' } }));

test('a server that has won is told how to keep its election open', () => {
  const line = 'S2 asks S3 for its vote';
  const error = errorOf('S2 times out', line);
  expect(error.type).toBe('wonAlready');
  for (const texts of [en, zh]) expect(() => outcomeOf(adviceIn(texts.problem(error)), line)).not.toThrow();
});

test.each([
  ['Follower (a): 1 1', 'badName', 'Follower (a)'],
  ['Follower (a) 1 1', 'badName', 'Follower (a)'],
  ['Follower (a)\t1\t1', 'badName', 'Follower (a)'],
  ['跟随者（甲）：1 1', 'badName', '跟随者(甲)'],
  ['Follower (a),1,1', 'badName', 'Follower (a)'],
  ['Follower (2): 1 1', 'badName', 'Follower (2)'],
  ['slow follower2: 1 1', 'badName', 'slow follower2'],
  ['10.0.0.1:2380: 1 1', 'badName', '10.0.0.1:2380'],
  ['S2:8002: 1', 'badName', 'S2:8002'],
  ['Node (3): 1 1', 'badName', 'Node (3)'],
  ['S3: 1 x', 'badCell', 'x'],
  ['S3 1 x 2:y=3', 'badCell', 'x'],
  ['S3\tx\t1', 'badCell', 'x'],
  ['S3\t[x]', 'badCell', 'x]'],
])('the row %j gets the error %s', (row, type, text) =>
  expect(compileLesson(`S1: 1 1\nS2: 1\n${row}`)).toMatchObject({ error: { type, text, line: 3 } }),
);

test.each([
  ['S3:1000: x', 'S3: 1000:x'],
  ['S3:1000: 5', 'S3: 1000:5'],
  ['S3:1000: x=1 1001: y=2, leader', 'S3: 1000:x=1 1001:y=2, leader'],
])('the row %j looks like a host and a port, but it means %j', (row, meant) => {
  const tableWith = (last: string) => lessonOrThrow(`S1: 1 1\nS2: 1\n${last}`).scenes[0].table;
  expect(tableWith(row)).toEqual(tableWith(meant));
});

test.each([
  ['S1 sends heartbeats\nwrite d=1, until sent', 'drop S1 to S3'],
  ['S2 times out, until sent', 'duplicate S3 to S2'],
  ['', 'S2 asks S3 for its vote'],
  ['S2 times out, only to nobody\nelect S3', 'S2 asks S3 for its vote'],
  ['crash S1 S2 S3', 'wait until somebody leads'],
  ['isolate S2', 'wait until S2 hears'],
  ['pause S2', 'S1 sends heartbeats, until S2 answers'],
  ['isolate S1', 'copy S1 to S2'],
  ['hold S1 to S2\nwrite d=1', 'copy S1 to S2'],
  ['S1 sends heartbeats\nisolate S2', 'elect S2'],
  ['S1 sends heartbeats\ncut S3 to S2\ncut S4 to S2\ncut S5 to S2', 'elect S2'],
  ['S1 sends heartbeats\ncrash S3 S4 S5', 'elect S2'],
  ['S1 sends heartbeats\ncrash S1 S3 S4 S5', 'elect S2'],
  ['crash S2 S3', 'copy S1 to S2 S3'],
  ['S1 sends heartbeats\nS2 times out', 'S1 sends heartbeats'],
])('after %j, the advice makes %j work', (before, line) => {
  for (const texts of [en, zh])
    expect(() => outcomeOf(before, adviceIn(texts.problem(errorOf(before, line))), line)).not.toThrow();
});

test.each([
  ['cut S1', 'heal'],
  ['isolate S1', 'rejoin S1\n> The end.'],
])('after %j and %j, the advice leaves one leader', (failure, repair) => {
  const text = `servers 3\nelect S1\n${failure}\nS3 times out\n${repair}`;
  const [note] = lessonOrThrow(text).scenes[0].notes;
  for (const texts of [en, zh]) {
    const [{ run, end, notes }] = lessonOrThrow(`${text}\n${adviceIn(texts.note(note))}`).scenes;
    expect(simulateRaftRun(run, end).hosts.map(({ server }) => server.role)).toEqual([
      'follower',
      'follower',
      'leader',
    ]);
    expect(notes).toEqual([]);
  }
});

test.each(['S3 先超时', 'S3突然宕机', 'S3 suddenly crashes', 'isolate S1 from S2'])(
  'no word in %j is taken for a server',
  (line) => expect(errorOf(line).type).toBe('unknownLine'),
);
