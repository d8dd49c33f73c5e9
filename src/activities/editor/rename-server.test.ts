import { expect, test } from 'vitest';
import { parseLesson } from '../../engine/scenario-text';
import { withServerRenamed } from './rename-server';

const linesIn = (text: string) => text.replaceAll('; ', '\n');

test.each([
  ['servers 3 // few; elect s1', 'S1', 'servers Ann S2 S3 // few; elect Ann'],
  ['servers 3; S2: 1, voted for S2', 'S2', 'servers S1 Ann S3; Ann: 1, voted for Ann'],
  ['servers 1; elect S1', 'S1', 'servers Ann; elect Ann'],
  ['servers 3; elect S1; write; add S4', 'S4', 'servers 3; elect S1; write; add Ann'],
  ['1 1 / 1 / 1; elect S1', 'S1', 'Ann: 1 1; S2: 1; S3: 1; elect Ann'],
  ['| S1 | 1 |; | S2 | 1 |; | S3 | 1 |', 'S1', '| Ann | 1 |; | S2 | 1 |; | S3 | 1 |'],
  [
    'servers n1 n1-b n10; cut n1 n1-b | n10; cut n1->n10',
    'n1',
    'servers Ann n1-b n10; cut Ann n1-b | n10; cut Ann->n10',
  ],
  [
    'A: 1:a=3, leader; B: 1:a=3; C:; write a = A at A // A; read a at A; A sends a heartbeat; write "A" at A',
    'A',
    'Ann: 1:a=3, leader; B: 1:a=3; C:; write a = A at Ann // A; read a at Ann; Ann sends a heartbeat; write "A" at Ann',
  ],
  [
    '# S1; servers 3; site East: S1 S2; site West: S3; > S1; note S1; about S1, entry 1; focus S1; button "S1": crash S1',
    'S1',
    '# S1; servers Ann S2 S3; site East: Ann S2; site West: S3; > S1; note S1; about Ann, entry 1; focus Ann; button "S1": crash Ann',
  ],
  ['3 个节点; S1超时，只发给S2', 'S1', '节点 Ann S2 S3; Ann 超时，只发给S2'],
  ['节点 甲 乙 丙; 甲乙宕机; 聚焦甲', '甲', '节点 Ann 乙 丙; Ann 乙宕机; 聚焦 Ann'],
  [
    'servers 3; crash S1; scene; servers A B C; scene; servers 3; crash S1',
    'S1',
    'servers Ann S2 S3; crash Ann; scene; servers A B C; scene; servers Ann S2 S3; crash Ann',
  ],
])('%s, renaming %s', (text, old, renamed) =>
  expect(withServerRenamed(linesIn(text), old, ' Ann ')).toMatchObject({ text: linesIn(renamed) }),
);

test.each([
  ['two words', 'notOneWord'],
  ['10', 'notOneWord'],
  ['Bartholomew-the-third', 'tooLong'],
  ['client', 'keyword'],
  ['all', 'keyword'],
  ['crash', 'keyword'],
  ['s2', 'ofServer'],
  ['S4', 'ofServer'],
  ['east', 'ofSite'],
  ['Leader', 'misread'],
])('%s is refused as %s', (name, fault) => {
  const text = linesIn('servers 3; site East: S1 S2 S3; elect S2; write; add S4 to East; crash leader');
  expect(withServerRenamed(text, 'S1', name)).toEqual({ fault });
});

test.each(['A', 'a', 'x', 'point', 'Leader', 'Follower', 'etcd-0', 'node_1', 'Zoë', '甲', '北京', '主节点', 'S7'])(
  'a server can be named %s',
  (name) => expect(withServerRenamed('servers 3\nelect S1', 'S1', name)).toHaveProperty('text'),
);

const TOURS = import.meta.glob<string>('../../content/tours/tour-2.*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
});

test.each(Object.keys(TOURS))('a server can be renamed throughout %s', (file) => {
  const renamed = withServerRenamed(TOURS[file], 'S2', 'Bob');
  const parsed = parseLesson('text' in renamed ? renamed.text : '');
  expect(parsed.ok && parsed.value.scenes.flatMap(({ names }) => names)).toEqual(expect.arrayContaining(['Bob']));
});
