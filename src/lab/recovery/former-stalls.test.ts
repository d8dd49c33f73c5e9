/** Links that once stalled forever. */
import { expect, test } from 'vitest';
import type { PaxosServer } from '../../engine/protocols/paxos/server';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { type Action, type Run, SECOND, simulateRaftRun } from '../../engine/sim';
import { simulateRun } from '../../engine/trace/trace-operations';
import { ms, quietTestRun, roleLetters, simulateTestRun, testRun } from '../../testing/runs/simulator-test-helpers';

function runOf(link: string): Run {
  const decoded = decodeAnyRun(link);
  return decoded.ok ? (decoded.value as Run) : expect.fail(link);
}

const termAt = (run: Run, seconds: number) =>
  Math.max(...simulateRaftRun(run, seconds * SECOND).hosts.map(({ server }) => server.currentTerm));

test('a new server joins after a catch-up round that took longer than an election timeout', () => {
  const run = runOf('BwAAAobAAQBQhn9EUA9IAD1OfJwhfo-ZmhWf');
  const { hosts } = simulateRaftRun(run, 10 * SECOND);
  expect(hosts.map(({ server }) => server.configuration.voters.length)).toEqual(hosts.map(() => hosts.length));
});

test('Paxos has one leader after a heal, without any write', () => {
  const run = runOf(
    'BAJbMSwzLHt9LFtbMTAwMTAwMCx7InR5cGUiOiJpc29sYXRlIiwic2VydmVyIjoxfV0sWzIwMDIwMDAseyJ0eXBlIjoiaGVhbCJ9XV1diMQ',
  );
  const leadersAt = (time: number) =>
    simulateRun(run, ms(time)).hosts.filter(({ server }) => (server as PaxosServer).phase === 'leading').length;
  expect([leadersAt(2000), leadersAt(2200)]).toEqual([2, 1]);
});

test('a preferred server that can’t win causes ever fewer elections', () => {
  const run = runOf('AQBU_4w6wrI4P-9XOFzic4wODg');
  expect(termAt(run, 30)).toBeLessThan(20);
  expect(termAt(run, 190) - termAt(run, 110)).toBe(0);
});

test('a transfer that worked doesn’t delay the next one to the same server', () => {
  const run = testRun({
    options: { priorities: [2, 1, 1, 1, 3] },
    actions: [
      [20, { type: 'expireTimer', server: 1 }],
      [300, { type: 'crash', server: 5 }],
      [301, { type: 'expireTimer', server: 1 }],
      [500, { type: 'restart', server: 5 }],
    ],
  });
  expect([299, 499, 900].map((time) => roleLetters(simulateRaftRun(run, ms(time))))).toEqual([
    'FFFFL',
    'LFFFX',
    'FFFFL',
  ]);
});

test('an added server has priority 1', () => {
  const run = testRun({
    servers: 3,
    options: { priorities: [1, 1, 1] },
    actions: [
      [20, { type: 'expireTimer', server: 1 }],
      [200, { type: 'addServer' }],
      [201, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4], joint: false }],
      [500, { type: 'transfer', server: 1, to: 4 }],
    ],
  });
  // With priority 0, S4 would hand the leadership straight back.
  expect(roleLetters(simulateRaftRun(run, ms(1500)))).toBe('FFFL');
});

test('a follower drops a read whose ReadIndex request was lost', () => {
  const read: Action = {
    type: 'clientRequest',
    client: 1,
    operation: { type: 'read', key: 'x', mode: 'readIndex' },
    to: 2,
    once: true,
  };
  const run = testRun({
    options: { followerReads: true },
    actions: [
      [20, { type: 'expireTimer', server: 1 }],
      [200, { type: 'cut', from: 2, to: 1 }],
      [201, read],
      [300, { type: 'heal' }],
    ],
  });
  const readsAt = (time: number) => simulateRaftRun(run, ms(time)).hosts[1].server.reads.length;
  expect([readsAt(3000), readsAt(3400)]).toEqual([1, 0]);
});

test('restoring a hung disk ends the write that’s in progress', () => {
  const run = runOf('AQBAsH_eryn__EoAIB5V__iUAEAQEMf96fKQfSBeVA-kCHSd');
  const valuesAt = (time: number) => simulateRaftRun(run, ms(time)).hosts.map(({ store }) => store.values.get('x'));
  expect([valuesAt(2000), valuesAt(3000)]).toEqual([Array(3).fill(undefined), ['1', '1', '1']]);
});

test('restoring a disk that’s merely slow doesn’t', () => {
  const setDisk = (length: number): Action => ({ type: 'setDisk', server: 2, latency: { min: length, max: length } });
  const run = quietTestRun({
    actions: [
      [0.5, setDisk(ms(400))],
      [30, setDisk(ms(1))],
    ],
  });
  expect(simulateTestRun(run, 500).transitions.find(({ kind }) => kind === 'diskWrite')?.at).toBe(ms(411) + 1);
});
