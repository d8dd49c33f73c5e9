import { expect, test } from 'vitest';
import { ask } from '../../../ask';
import { clusterFacts, lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { runFromJson, runToJson } from '../../share/run-json';
import { decodeRun, encodeRun } from '../../share/run-link';
import { type Lesson, lessonOfRun, upgradedTextOf } from '..';

const endingsOf = ({ scenes }: Lesson) => scenes.map(({ run, end }) => clusterFacts(run, end).roles);

const AWAY = 'S1: 1 3 3, leader / S2: 1 3 3 / S3: 1, term 17';

test.each([
  [AWAY, 'l3 f3 f17'],
  [`${AWAY}\nS1 sends heartbeats`, 'f17 f3 f17'],
  [`${AWAY}\nwithout one-vote-per-term`, 'l3 f3 f17'],
  ['S1: 1 3, leader, term 4 / S2: 1 3 / S3: 1, term 17\nS1 sends heartbeats, only to S2', 'l4 f4 f17'],
  ['S1: 1, leader / S2: 1 / S3: 1, candidate, term 9', 'l1 f1 c9'],
  ['S1: 1, leader / S2: 1, candidate / S3: 1, term 9', 'l1 c2 f9'],
  ['S1: 1, leader / S2: 1, leader, term 4 / S3: 1', 'l1 l4 f4'],
  ['S1: 1, leader / S2: 1, term 5, voted for S1 / S3: 1', 'l5 f5 f5'],
  ['S1: 1, leader / S2: 1 / S3: 1, term 5, voted for S2', 'l1 f5 f5'],
  ['S1: 1 1, leader / S2: 1 1 1 / S3: 1, term 9', 'l2 f2 f9'],
  ['S1: 1 3 3 / S2: 1 3 3 / S3: 1, term 17', 'f17 f17 f17'],
])('%j ends as %s', (text, roles) => {
  const lesson = lessonOrThrow(text);
  expect(endingsOf(lesson)).toEqual([roles]);
  expect(lesson.scenes[0].hasImpossibleStart).toBeUndefined();
});

test('a link from compiler 8 keeps its terms in every scene, and so does its text in the editor', () => {
  const read = decodeRun(
    'BwgAAVQGAHVVjEEKwjAURPf_FHOAphCDCIKCXiEniO1gg5pI8rUe3ygu7G6Yx3vebmHh4DpcGUYW8avfI9611UFZbrAb2eMYhksv3qIyjRUTQ9ETg1apAxMb-Qr_oUVkLXPUKT8UOdE8s9LcWcyHtfrhHGLqZS5RidfOvgEBAEf-D6JGQ0BAfBz-hTA5Qx8FMDlDHgpgMCYB6M8AmvoLACda',
  );
  const run = read.ok ? read.value : expect.fail();
  const released = lessonOfRun(run) ?? expect.fail();
  expect(endingsOf(released)).toEqual(['l17 f17 f17', 'l5 f5 f5']);
  expect(released.scenes[0].run).toEqual(run);
  expect(endingsOf(lessonOrThrow(upgradedTextOf(run) ?? ''))).toEqual(['l17 f17 f17', 'l5 f5 f5']);
  expect(endingsOf(lessonOrThrow(released.text))).toEqual(['f17 f3 f17', 'f5 f1 f5']);
});

test('links and files name compiler 11, and its text needs no upgrade', () => {
  const [{ run }] = lessonOrThrow(AWAY).scenes;
  for (const read of [decodeRun(encodeRun(run)), runFromJson(runToJson(run))])
    expect(read).toMatchObject({ ok: true, value: { compiler: 11 } });
  expect(upgradedTextOf(run)).toBe(AWAY);
});

test('the assumed terms are told at later steps too', () => {
  const text = `${AWAY}\n> Back.\nS1 sends heartbeats`;
  const link = `#run=${encodeRun(lessonOrThrow(text).scenes[0].run)}&t=100`;
  for (const { notes } of [ask(text, { step: 1 }), ask(text, { step: 'last' }), ask(link)])
    expect(notes).toEqual(['Assumed at the start: S1 is the leader of term 3; S2 is in term 3.']);
});
