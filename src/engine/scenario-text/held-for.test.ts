import { expect, test } from 'vitest';
import { scenarioErrorTexts } from '../../i18n/en/scenario-text/scenario-errors';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { decodeRun, encodeRun } from '../share/run-link';
import { simulateRaftRun } from '../sim';
import { compileLesson, lessonOfRun, notesOfLesson } from '.';

const lessonOf = (lines: string) => lessonOrThrow(`servers 3; elect S1; ${lines}`.replaceAll('; ', '\n'));

function outcomeOf(lines: string) {
  const [{ run, end }] = lessonOf(lines).scenes;
  const held = simulateRaftRun(run, end).held.map(({ packet }) => `${packet.from}→${packet.to}`);
  return { ...clusterFacts(run, end), held: held.sort().join(' ') };
}

const LATE = 'write x=1 at S1, held for S2';

test.each([
  [LATE, { words: '1 / - / 1', commits: '1 0 0', held: '1→2' }],
  [`${LATE}; release S1 to S2`, { words: '1 / 1 / 1', held: '' }],
  [`${LATE}; release`, { words: '1 / 1 / 1', held: '' }],
  [`${LATE}; heal`, { held: '' }],
  [`${LATE}; write x=2 at S1`, { words: '1 2 / 1 2 / 1 2', held: '1→2' }],
  [`${LATE}; wait 2 s`, { roles: 'l1 f1 f1', words: '1 / 1 / 1', held: '1→2' }],
  [`${LATE}; duplicate S1 to S2; S1 sends heartbeats`, { held: '1→2 1→2' }],
  [`${LATE}; hold S1 to S2; S1 sends heartbeats`, { words: '1 / - / 1', held: '1→2 1→2' }],
  [`hold S1 to S2; ${LATE}; S1 sends heartbeats`, { words: '1 / - / 1', held: '1→2 1→2' }],
  [`${LATE} S3`, { words: '1 / - / -', held: '1→2 1→3' }],
  [`${LATE}, held for S3; release S1 to S3`, { words: '1 / - / 1', held: '1→2' }],
  [`${LATE}, only to S3`, { held: '' }],
  [`${LATE}, until sent; go on`, { words: '1 / - / 1', held: '1→2' }],
  ['write x=1 at S1, until sent; go on, held for S1', { commits: '0 0 0', held: '2→1 3→1' }],
  ['write x=1 at S1, sent only to S2, held for S1', { words: '1 / 1 / -', commits: '0 0 0', held: '2→1' }],
  ['write x=1, until S1 hears; S1 sends heartbeats, held for S3', { words: '1 / 1 / 1', held: '1→3' }],
  ['S2 times out, held for S2; elect S3; release', { roles: 'f3 f3 l3', held: '' }],
])('%s', (lines, outcome) => expect(outcomeOf(lines)).toMatchObject(outcome));

test('what follows from a released message isn’t held again', () => {
  const [{ run, end }] = lessonOrThrow('A: 1 2, leader\nB:\nC: 1 2\nA sends heartbeats, held for B\nrelease').scenes;
  expect(clusterFacts(run, end).terms).toBe('12 12 12');
});

test.each(['向 S1 写入 x=1，扣住发给 S2 的消息; 放行', '向S1写入x=1，扣住发往S2; 放行 S1 到 S2'])(
  '%s gives the same run as in English',
  (lines) => expect(lessonOf(lines).scenes[0].run.actions).toEqual(lessonOf(`${LATE}; release`).scenes[0].run.actions),
);

test('a link replays it with the actions that links already have', () => {
  const { run } = lessonOf(`${LATE}; S1 sends heartbeats; release`).scenes[0];
  const decoded = decodeRun(encodeRun(run));
  expect(decoded).toMatchObject({ value: { actions: run.actions } });
  expect(decoded.ok && lessonOfRun(decoded.value)?.text).toBe(run.text);
  expect(run.actions.map(({ action }) => action.type)).toEqual(expect.arrayContaining(['hold', 'deliver', 'release']));
});

test.each([
  [`${LATE}; S1 sends heartbeats; release`, []],
  [`${LATE}; hold S1 to S2; S1 sends heartbeats`, []],
  [`${LATE}, only to S3`, ['nothingLate']],
  [`${LATE}; isolate S2`, ['heldLost']],
])('%s has the notes %j', (lines, types) =>
  expect(notesOfLesson(lessonOf(lines), {}).map(({ type }) => type)).toEqual(types),
);

test.each([
  ['release', 'No message is being held'],
  ['write x=1, held for S7', 'no server named “S7”'],
])('%s is refused', (line, words) => {
  const lesson = compileLesson(`servers 3\nelect S1\n${line}`);
  expect(!lesson.ok && scenarioErrorTexts.problem(lesson.error)).toContain(words);
});
