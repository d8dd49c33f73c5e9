/** Reads the numbers back out of the sentences, and compares them with the messages and the servers' own state. */
import { expect, test } from 'vitest';
import { entryAt } from '../../engine/cluster-model';
import { type Run, type SimulatedCluster, simulateRaftRun, type Transition } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, type Theme } from '../../testing/narration/reader-runs';
import { runsOf } from '../../testing/seeded-sample';
import { en } from '../../testing/wording';
import { inVariables } from './in-variables';

/** Each pattern's captured numbers, and what the simulation says that they must be. */
function claimsAbout({ server, flight, before }: Transition, cluster: SimulatedCluster): [RegExp, unknown[]][] {
  const own = cluster.hosts[(server ?? 1) - 1];
  const { nextIndex, matchIndex, commitIndex, log, peers } = own.server;
  const { from = 0, prevLogIndex = -1, prevLogTerm = -1 } = { ...flight?.packet } as Record<string, number>;
  const next = nextIndex[from];
  const first = own.outbox.concat(cluster.flights.map(({ packet }) => packet)).filter((one) => one.from === server);
  const sent = first.filter((one) => one.type === 'AppendEntries').sort((a, b) => b.id - a.id)[0];
  const firstNext = peers.length > 0 ? nextIndex[peers[0]] : (before?.log.index ?? 0) + 1;
  return [
    [
      /every nextIndex to (\d+).*prevLogIndex (\d+)/,
      [firstNext, peers.length > 0 ? sent?.prevLogIndex : firstNext - 1],
    ],
    [/rejects prevLogIndex (\d+) with prevLogTerm (\d+)/, [prevLogIndex, prevLogTerm]],
    [
      /entry (\d+) is from term (\d+), but \S+ is from term (\d+)/,
      [prevLogIndex, prevLogTerm, entryAt(log, prevLogIndex)?.term],
    ],
    [/log ends at entry (\d+)\.$/, [log.index]],
    [/check at prevLogIndex (\d+)/, [prevLogIndex]],
    [/match at entry (\d+), so .* to (\d+)\./, [prevLogIndex, next]],
    [/new request has prevLogIndex (\d+)/, [next - 1]],
    [/and prevLogTerm (\d+)/, [entryAt(log, next - 1)?.term]],
    [/matchIndex to (\d+)/, [matchIndex[from]]],
    [/nextIndex is now (\d+)/, [next]],
    [/nextIndex stays (\d+)/, [next]],
    [/majority has entry (\d+), so commitIndex is now (\d+)/, [commitIndex, commitIndex]],
  ];
}

function check(run: Run, used: Set<string>, plant = (says: string) => says): string[] {
  const trace = createTrace(run);
  const wrong: string[] = [];
  simulateRaftRun(run, READER_RUN_LENGTH, (transition, cluster) => {
    const says = plant(inVariables(trace, transition, en.explanation) ?? '');
    for (const [pattern, expected] of says === '' ? [] : claimsAbout(transition, cluster)) {
      const numbers = pattern.exec(says)?.slice(1);
      if (numbers) used.add(pattern.source);
      if (numbers && `${numbers}` !== `${expected}`) wrong.push(`${transition.at}: ${says} Expected ${expected}.`);
    }
  });
  return wrong;
}

test('every number in a sentence is the one in the trace', () => {
  const used = new Set<string>();
  for (const theme of ['lostWrites', 'overlapping', 'snapshots', 'members'] satisfies Theme[])
    for (const seed of seedsOfTest(runsOf(40)))
      expect(check(readerRun(theme, seed), used), `${theme} ${seed}`).toEqual([]);
  expect(used.size).toBe(12);
});

test('the check notices an off-by-one', () => {
  const raised = (says: string) => says.replace(/(?<=prevLogIndex )\d+/, (index) => `${Number(index) + 1}`);
  expect(check(readerRun('lostWrites', 1), new Set(), raised)).not.toEqual([]);
});
