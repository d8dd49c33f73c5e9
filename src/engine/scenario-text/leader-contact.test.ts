import { expect, test } from 'vitest';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { playMove, positionAt } from '../board';
import { decodeRun } from '../share/run-link';
import { simulateRaftRun } from '../sim';
import { lessonOfRun } from '.';
import { spellingOf } from './syntax/line-spelling';

const sceneOf = (text: string) => lessonOrThrow(text.replaceAll(' / ', '\n')).scenes[0];

/** S2 leads, but reaches only S3. */
const MINORITY = 'elect S2 / crash S1 / cut between S2 and S4 S5';
const LOSSY = 'S1 sends heartbeats, only to nobody / '.repeat(8);

test.each([
  [`servers 5 / with pre-vote / ${MINORITY} / S4 times out`, 'down l1 f1 p1 f1'],
  [`servers 5 / with sticky-leader / ${MINORITY} / S4 times out`, 'down l1 f1 c2 f2'],
  [`servers 5 / with pre-vote / ${MINORITY} / S4 times out 9 times`, 'down l1 f1 p1 f1'],
  [`servers 5 / with pre-vote / ${MINORITY} / S4 times out, until sent / go on`, 'down l1 f1 p1 f1'],
  [`servers 5 / with pre-vote / ${MINORITY} / S4 times out, until sent / wait 50 ms`, 'down l1 f1 p1 f1'],
  [`servers 5 / with pre-vote / ${MINORITY} / S4 times out / crash S2 / S4 times out`, 'down down f2 l2 f2'],
  [`servers 5 / with pre-vote / ${MINORITY} / hold S2 to S3 / S4 times out`, 'down l1 f2 l2 f2'],
  [`servers 5 / with pre-vote / ${MINORITY} / pause S2 / S4 times out`, 'down l1 f2 l2 f2'],
  ['servers 3 / with pre-vote / elect S1 / S3 times out 9 times', 'l1 f1 p1'],
  ['servers 3 / with pre-vote / elect S1 / cut between S1 and S3 / S2 times out', 'f2 l2 f2'],
  ['servers 3 / with pre-vote / elect S1 / loss S1 to S2 S3 100% / S2 times out', 'f2 l2 f2'],
  [`servers 3 / with pre-vote / elect S1 / ${LOSSY}${LOSSY}S2 times out`, 'f2 l2 f2'],
  ['servers 3 / with check-quorum / elect S1 / isolate S3 / S3 times out 20 times / S1 sends heartbeats', 'l1 f1 c21'],
  ['servers 5 / with pre-vote, check-quorum / elect S1 / cut S4 S5 / S4 times out / wait 100 ms', 'l1 f1 f1 p1 f1'],
  ['servers 3 / with check-quorum / elect S1 / isolate S1 / S2 times out / wait 250 ms', 'f1 l2 f2'],
])('%s', (text, roles) => {
  const { run, end } = sceneOf(text);
  expect(clusterFacts(run, end).roles).toBe(roles);
  expect(new Set(simulateRaftRun(run, end).hosts.map(({ server }) => server.electionMin))).toEqual(new Set([150_000]));
});

test('a link from compiler 9 still skips the heartbeats for every follower', () => {
  const read = decodeRun(
    'BwkAA8VCoAYAURXIywmAMBBF0f1U8RpQUHRrE6lA4wMD_piZJO1rVvdyjFqohllq8gOvsiuPU3gyOsIoUVc7EAaJ2bHRK3n_jvXeESaEWZZW10TrpV26aHiyfwEAV_4PvhMjIaAgPg68QcQcQcQcQMA_NOkHNfQWerS8B9A5lgAHMwAA5sgAHOHyJMGwSEU',
  );
  const run = read.ok ? read.value : expect.fail();
  const [scene] = lessonOfRun(run)?.scenes ?? expect.fail();
  expect(scene.run).toEqual(run);
  expect(clusterFacts(scene.run, scene.end).roles).toBe('down l1 f2 l2 f2');
});

test('a stored game still gets the moves of compiler 9', () => {
  const { run, end } = sceneOf('servers 3 / with pre-vote / elect S1 / cut S2 to S1 / cut between S1 and S3');
  const played = playMove(positionAt(run, end), { type: 'talk', from: 3, to: 2 }, spellingOf('en'));
  expect(played.ok && played.value.hosts[2].server.role).toBe('leader');
});

test('the duplicate of a lost message is lost too', () => {
  const { run, end } = sceneOf('servers 3 / elect S1 / duplication 100% / write x=1, only to S2');
  expect(clusterFacts(run, end).terms).toBe('1 1 -');
});
