import { expect, test } from 'vitest';
import { lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { compileLesson, printTable } from '..';

const sceneOf = (lines: string) => lessonOrThrow(lines.replaceAll('; ', '\n')).scenes[0];

test.each([
  ['servers A B C', 'A B C'],
  ['nodes n1, n2, and n3', 'n1 n2 n3'],
  ['Servers: alice, bob, carol', 'alice bob carol'],
  ['servers etcd-0 etcd-1 etcd-2 // from the report', 'etcd-0 etcd-1 etcd-2'],
  ['servers A B', 'A B'],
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
  ['servers are all down', { type: 'unknownLine' }],
  ['servers 3: Ann Bob Cy', { hint: 'servers Ann Bob Cy' }],
])('%j is refused', (text, error) => expect(compileLesson(text)).toMatchObject({ error }));
