import { expect, test } from 'vitest';
import { lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { compileLesson, lessonOfRun, printTable, upgradedTextOf } from '..';

const sceneOf = (lines: string) => lessonOrThrow(lines.replaceAll('; ', '\n')).scenes[0];

test.each([
  ['servers A B C', 'A B C'],
  ['nodes n1, n2, and n3', 'n1 n2 n3'],
  ['Servers: alice, bob, carol', 'alice bob carol'],
  ['servers etcd-0 etcd-1 etcd-2 // from the report', 'etcd-0 etcd-1 etcd-2'],
  ['servers A B', 'A B'],
  ['servers London, Paris and Tokyo.', 'London Paris Tokyo'],
  ['servers A B and C', 'A B C'],
  ['servers “east”, “plus”, “west”', 'east plus west'],
  ['servers one two three', 'one two three'],
  ['servers t1 t2 t3', 't1 t2 t3'],
  ['servers 1 2 3', '1 2 3'],
  ['Nodes: 0, 1, and 2', '0 1 2'],
  ['节点 1、2 和 3', '1 2 3'],
  ['节点 甲、乙、丙和丁', '甲 乙 丙 丁'],
  ['节点 北京、上海和广州', '北京 上海 广州'],
  ['节点 北京、和田、呼和浩特', '北京 和田 呼和浩特'],
  ['节点 甲，乙，和丙', '甲 乙 丙'],
  ['节点 A和B和C', 'A B C'],
  ['节点 甲 乙 丙', '甲 乙 丙'],
  ['节点：北京、上海、广州', '北京 上海 广州'],
])('%s names the servers', (line, names) => expect(sceneOf(line).run.config.names?.join(' ')).toBe(names));

test('names change nothing else in a run', () => {
  const { run } = sceneOf('servers A B C; site East: A B; site West: C; round trip East West 9 ms; elect B');
  const usual = sceneOf('servers 3; site East: S1 S2; site West: S3; round trip East West 9 ms; elect S2').run;
  expect([run.actions, run.config]).toEqual([usual.actions, { ...usual.config, names: ['A', 'B', 'C'] }]);
});

test.each([
  ['servers A B C; C: 1 1; b: 1', 'A:\nB: 1\nC: 1 1'],
  ['servers 1 2 3 4; 2: 1 1', '1:\n2: 1 1\n3:\n4:'],
  ['servers 1 2 3; A 1 1 1; B 1; C 1', 'A: 1 1 1\nB: 1\nC: 1'],
  ['B: 1; servers A B C', 'A:\nB: 1\nC:'],
  ['servers A B C; 1 1 / 1', 'A: 1 1\nB: 1\nC:'],
])('%s gives each row to its server', (lines, table) => expect(printTable(sceneOf(lines).table)).toBe(table));

test.each([
  ['servers A B a', { type: 'namedTwice', line: 1 }],
  ['servers A B C\nD: 1', { type: 'unknownServer', line: 2 }],
  ['servers A B C\nA: 1\nA: 2', { type: 'namedTwice', line: 3 }],
  ['servers A B C D E F G H I J', { type: 'serverCount' }],
  ['servers A B Bartholomew-the-third', { limit: 'name' }],
  ['servers five', { type: 'unknownLine' }],
  ['servers New York, London, Tokyo', { type: 'spacedName', text: 'New York' }],
  ['Servers: New York and London', { type: 'spacedName', text: 'New York' }],
  ['servers "New York" London Tokyo', { type: 'spacedName', text: 'New York' }],
  ['servers node 1, node 2, node 3', { type: 'spacedName', text: 'node 1' }],
  ['节点 北京 一号、上海、广州', { type: 'spacedName' }],
  ['servers A through E', { hint: 'servers A B C D E' }],
  ['servers n1-n3', { hint: 'servers n1 n2 n3' }],
  ['节点 甲到丙', { hint: '节点 甲 乙 丙' }],
  ['节点 五', { hint: '5 个节点' }],
  ['servers Five', { hint: 'servers 5' }],
  ['servers S1-S3 S4 S5', { type: 'unclearNames', text: 'S1-S3' }],
  ['servers A, B, C, etc.', { type: 'unclearNames' }],
  ['servers A, B or C', { type: 'unclearNames' }],
  ['servers named A B C', { type: 'unclearNames' }],
  ['servers 3, A, B, C', { line: 1 }],
  ['servers 3\nremove 2', { type: 'unknownServer', text: '2' }],
  ['servers three A B C', { type: 'unclearNames' }],
  ['节点 甲、乙、丙等', { type: 'unclearNames' }],
  ['节点 甲、乙、丙与丁', { type: 'unclearNames' }],
  ['servers are all down', { type: 'unknownLine' }],
  ['servers 3: Ann Bob Cy', { hint: 'servers Ann Bob Cy' }],
])('%j is refused', (text, error) => expect(compileLesson(text)).toMatchObject({ error }));

test.each([
  ['servers New York, London, Tokyo', 'New York London Tokyo'],
  ['servers A through E', 'A through E'],
  ['节点 五', '五'],
  ['节点 甲、乙、丙和丁', '甲 乙 丙和丁'],
  ['servers 1 2 3 4\n1: 1\n2: 1\n3: 1', '1 2 3'],
])('a link from compiler 10 with %j keeps its servers and its steps', (start, names) => {
  const story = `> It fails.\ncrash ${names.split(' ')[0]}`;
  const same = start.includes('\n') ? '1: 1\n2: 1\n3: 1' : `servers ${names.replace(/\S+/g, '"$&"')}`;
  const run = { ...sceneOf(`${same}; ${story}`).run, text: `${start}\n${story}`, compiler: 10 };
  for (const lesson of [lessonOfRun(run), lessonOrThrow(upgradedTextOf(run) ?? '')]) {
    expect(lesson?.scenes[0].run.config.names?.join(' ')).toBe(names);
    expect(lesson?.scenes[0].steps[0].sentence.text).toBe('It fails.');
  }
});

test.each([
  'isolate S1; S2 times out; rejoin S1',
  'isolate S1 S2; rejoin S1 and S2',
  'S1 is isolated; S1 rejoins',
  'wipe S2; snapshot S1',
  'add S4; remove S2',
  'add S4 S5',
  'transfer leadership to S2',
  'hold S1 to S2 S3; write x=1 at S1; duplicate S1 to S2; release S1 to S2, S3',
  'cut S1 -> S2; repair S1 to S2; cut S1 | S2 S3',
  'priority S2 5; timeout S2 150 ms; slow disk S3 20 ms; clock S1 110%; delay S1 to S2 30 ms',
  'site East: S1 S2; site West: S3; round trip East West 9 ms; isolate S3',
  '> One.; focus S1 S2; about S2; point at S1; point at S2 entry 1 "Here"',
  'S2 宕机; S2 重启; S3 断网; S3 重新联网; 清空 S2 的磁盘; 移除 S3',
  'S2、S3 宕机',
  '机房 东：S1 S2; 机房 西：S3; 往返 东 西 9 毫秒',
  '> 一。; 聚焦 S1 S2; 关于 S2; 指向 S1',
])('numbers work as names in %s', (lines) => {
  const meaningOf = (text: string) => {
    const { run, steps } = sceneOf(text);
    return [run.actions, run.config.sites, steps.map(({ subject, view }) => [subject, view])];
  };
  for (const start of ['S1: 1 |, leader; S2: 1 |; S3: 1 |', 'servers S1 S2 S3; S1: 1 |, leader']) {
    const text = `${start}; ${lines}`;
    expect(meaningOf(text.replace(/S(?=\d)/g, ''))).toEqual(meaningOf(text));
  }
});
