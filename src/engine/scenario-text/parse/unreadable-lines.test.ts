import { expect, test } from 'vitest';
import { scenarioErrorTexts as en } from '../../../i18n/en/scenario-text/scenario-errors';
import { scenarioErrorTexts as zh } from '../../../i18n/zh/scenario-text/scenario-errors';
import { clusterFacts, lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { compileLesson, describeEach, eachError, notesOfLesson } from '..';

function errorOf(text: string) {
  const result = compileLesson(text);
  if (result.ok) throw new Error('The text was accepted.');
  return result.error;
}

/** A slash is a line break, and `!` marks the lines that must be reported. */
test.each([
  'servers 3 / !write S1 x=1 / !vote S3 S1 / crash S2 / !frobnicate / !crash S9 / !crash S9 / !wait 2',
  '!S1: 1 x / !S2: 1 y / S3: 1, voted for S1 / crash S1 / !crash S4',
  'A: 1 / !B: 2 1 / C: 1 / crash B / !stop C',
  '!alice: 1 x / bob: 1 / carol: 1 / crash alice / !write bob x=1',
  '!cluster S1 S2 S3 / elect S1 / !write S1 x=1 / crash S2',
  '!cluster: A, B, C / elect A / crash C / !vote B A',
  '!elect S1 / !write S1 x=1 / !vote S2 S1',
  '!servers 12 / crash S11 / !vote S2 S1',
  '!title: Hello / servers 3 / elect S1 / !leader: S2',
  'servers 3 / elect S1 / !S4 joins / crash S4 / !crash S5',
  'servers 3 / !with prevoting / !without rules / !focus S7 / !hide everything / !button "Go": explode',
  'servers 3 / !Q: Who wins? / - [ ] S1 / - [x] S2 / !vote S2 S1',
  'servers 3 / ? Who wins? / !- S1 / !- S2 / > S1 does. / !vote S2 S1',
  'servers 3 / site Ohio: S1 S2 / !site Oregon: S9 / round trip Ohio Oregon 50 ms / crash Oregon / !vote S2 S1',
  'servers 3 / > One / !turn Do you vote? / - [x] Yes / - [ ] No / if No: It loses. / > Two / S1 times out',
  'servers 3 / !stop S1 / scene / A: 1 / B: 1 / C: 1 / !crash S1 / !stop A',
  'servers 3 / elect S1 / !scene two / A: 1 / B: 1 / C: 1 / crash A / !stop B',
  'servers 3 / > One / about S1 / predict Who wins? / - [x] S1 / !x S2 / > Two / elect S1',
  'servers 3 / !vote S2 S1 / S1 sends heartbeats',
  'servers 3 / crash S2 / !S2 reconnects / !vote S3 S1',
  '!sequenceDiagram / participant S1 / S1->>S2: RequestVote / S2-->>S1: Yes',
  '3 个节点 / !写入 S1 x=1 / S1 当选 / !投票 S3 S1 / !升级 S2',
])('%s', (marked) => {
  const lines = marked.split(' / ');
  const error = errorOf(lines.map((line) => line.replace(/^!/, '')).join('\n'));
  const expected = lines.flatMap((line, i) => (line.startsWith('!') ? i + 1 : []));
  expect(eachError(error).map(({ line }) => line)).toEqual(expected);
  for (const texts of [en, zh])
    expect(
      describeEach(error, texts.error)
        .split('\n')
        .map((line) => Number(/\d+/.exec(line))),
    ).toEqual(expected);
});

test('a hundred unreadable lines are all reported', () =>
  expect(eachError(errorOf(`servers 3\n${'vote S2 S1\n'.repeat(100)}`))).toHaveLength(100));

test('replacing each line with its suggestion gives a scenario that runs', () => {
  const lines = ['title: Guesses', 'servers 3', 'vote S3 S1', 'write S1 x=1', 'S3 down', 'S1 heartbeat', 'read S1 x'];
  for (const error of eachError(errorOf(lines.join('\n'))))
    lines[error.line - 1] = ('hint' in error && error.hint) || '?';
  const [{ run, end }] = lessonOrThrow(lines.join('\n')).scenes;
  expect(clusterFacts(run, end)).toMatchObject({ roles: 'l1 f1 down', values: '1 1 -' });
});

test.each(['upgrade B', 'crash(B)', 'hold B C', 'partition A, B from C', 'wait'])(
  'without a suggestion for %j, every example works in its place',
  (line) => {
    const start = 'A: 1, leader\nB: 1\nC: 1\n';
    for (const texts of [en, zh]) {
      const examples = [...texts.problem(errorOf(start + line)).matchAll(/“(.{2,}?)”/g)].slice(1);
      expect(examples).not.toEqual([]);
      for (const [, example] of examples) lessonOrThrow(start + example);
    }
  },
);

test.each([
  ['S3 times out 4 times', 'S3 times out', 4],
  ['S3 times out twice', 'S3 times out', 2],
  ['S3 times out three more times', 'S3 times out', 3],
  ['S2 and S3 time out 2 times, only to nobody', 'S2 and S3 time out, only to nobody', 2],
  ['S2 times out, only to nobody, x3', 'S2 times out, only to nobody', 3],
  ['S1 sends heartbeats 3 times', 'S1 sends heartbeats', 3],
  ['S3 超时 4 次', 'S3 times out', 4],
  ['S3连续超时四次', 'S3 times out', 4],
  ['S2 又超时了两次，谁也收不到', 'S2 times out, only to nobody', 2],
  ['S1 发送三次心跳', 'S1 sends heartbeats', 3],
])('%j repeats its line', (line, once, times) => {
  const actionsOf = (lines: string) =>
    lessonOrThrow(`servers 3\nelect S1\nisolate S3\n> Next\n${lines}`).scenes[0].run.actions;
  expect(actionsOf(line)).toEqual(actionsOf(`${once}\n`.repeat(times)));
});

test.each([
  ['S3 times out 0 times', 'unknownLine'],
  ['S3 times out many times', 'unknownLine'],
  ['S3 times out 99999999999 times', 'limit'],
])('%j is refused', (line, type) => expect(errorOf(`servers 3\n${line}`)).toMatchObject({ type, line: 2 }));

test('a repeated line gets its note once', () =>
  expect(notesOfLesson(lessonOrThrow('servers 3\nisolate S3\nS3 times out 4 times, only to S2'), {})).toHaveLength(1));
