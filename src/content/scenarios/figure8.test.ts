import { describe, expect, it } from 'vitest';
import { entriesBetween, type Log } from '../../engine/cluster-model';
import { isUpToDate } from '../../engine/raft';
import { type Run, type SimulatedCluster, simulateRaftRun } from '../../engine/sim';
import { FIGURE_8_TIMES } from '.';
import { figure8CommitScenario, figure8Scenario, figure8UnsafeScenario } from './figure8';

const terms = (log: Log): number[] => entriesBetween(log, 1, log.index).map(({ term }) => term);
const logsOf = (cluster: SimulatedCluster) => cluster.hosts.map(({ server }) => terms(server.log));
const termsOf = (cluster: SimulatedCluster) => cluster.hosts.map(({ server }) => server.currentTerm);
const downOf = (cluster: SimulatedCluster) =>
  cluster.hosts.filter(({ status }) => status === 'crashed').map(({ id }) => id);
const leadersOf = (cluster: SimulatedCluster) =>
  cluster.hosts.filter(({ server }) => server.role === 'leader').map(({ id, server }) => [id, server.currentTerm]);

/** The servers that granted a vote request in a term. A candidate's vote for itself isn't included. */
function votesFor(run: Run, term: number): number[] {
  const voters: number[] = [];
  simulateRaftRun(run, FIGURE_8_TIMES.d, ({ events }) => {
    for (const event of events) {
      if (event.type !== 'send' || event.flight.packet.type !== 'RequestVoteResponse') continue;
      if (event.flight.packet.term === term && event.flight.packet.voteGranted) voters.push(event.flight.packet.from);
    }
  });
  return voters;
}

describe('Figure 8 (§5.4.2)', () => {
  it('(a) S1 leads term 2 and has replicated its entry 2 on S2', () => {
    const cluster = simulateRaftRun(figure8Scenario.run, FIGURE_8_TIMES.a);
    expect(logsOf(cluster)).toEqual([[1, 2], [1, 2], [1], [1], [1]]);
    expect(leadersOf(cluster)).toEqual([[1, 2]]);
    expect(termsOf(cluster)).toEqual([2, 2, 2, 2, 2]);
  });

  it('(b) S1 has crashed; S5 leads term 3 with the votes of S3, S4 and itself, and another entry 2', () => {
    const cluster = simulateRaftRun(figure8Scenario.run, FIGURE_8_TIMES.b);
    expect(logsOf(cluster)).toEqual([[1, 2], [1, 2], [1], [1], [1, 3]]);
    expect(downOf(cluster)).toEqual([1]);
    expect(leadersOf(cluster)).toEqual([[5, 3]]);
    expect(termsOf(cluster)).toEqual([2, 2, 3, 3, 3]);
    expect(cluster.hosts.map(({ server }) => server.votedFor)).toEqual([1, 1, 5, 5, 5]);
    expect(cluster.hosts[4].server.votesGranted.slice().sort()).toEqual([3, 4, 5]);
  });

  it('(c) S5 has crashed; S1 leads term 4: its entry 2 is on a majority but not committed', () => {
    const cluster = simulateRaftRun(figure8Scenario.run, FIGURE_8_TIMES.c);
    expect(logsOf(cluster)).toEqual([[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]]);
    expect(downOf(cluster)).toEqual([5]);
    expect(leadersOf(cluster)).toEqual([[1, 4]]);
    expect(termsOf(cluster)).toEqual([4, 4, 4, 4, 3]);
    expect(cluster.hosts[0].server.matchIndex.slice(1, 4)).toEqual([3, 2, 2]);
    expect(cluster.hosts[0].server.commitIndex).toBeLessThanOrEqual(1);
    let heldBack = false;
    simulateRaftRun(figure8Scenario.run, FIGURE_8_TIMES.c, ({ rules }) => {
      heldBack ||= rules.includes('holdBackOldTerm');
    });
    expect(heldBack).toBe(true);
  });

  it('(d) S5 can win the votes of S2, S3 and S4, does so in term 5, and overwrites entry 2 everywhere', () => {
    const before = simulateRaftRun(figure8Scenario.run, FIGURE_8_TIMES.c);
    const s5 = before.hosts[4].server.log;
    const grants = before.hosts.filter(({ server }) => isUpToDate(s5.term, s5.index, server.log)).map(({ id }) => id);
    expect(grants).toEqual([2, 3, 4, 5]);
    const cluster = simulateRaftRun(figure8Scenario.run, FIGURE_8_TIMES.d);
    expect(logsOf(cluster)).toEqual([
      [1, 3],
      [1, 3],
      [1, 3],
      [1, 3],
      [1, 3],
    ]);
    expect(leadersOf(cluster)).toEqual([[5, 5]]);
    expect(votesFor(figure8Scenario.run, 5)).toEqual([2, 3, 4]);
  });

  it('(e) an entry of term 4 on a majority commits all three; S5 then gets only its own vote and that of S4', () => {
    const cluster = simulateRaftRun(figure8CommitScenario.run, FIGURE_8_TIMES.e);
    expect(logsOf(cluster)).toEqual([[1, 2, 4], [1, 2, 4], [1, 2, 4], [1], [1, 3]]);
    expect(leadersOf(cluster)).toEqual([[1, 4]]);
    expect(cluster.hosts[0].server.commitIndex).toBe(3);
    const later = simulateRaftRun(figure8CommitScenario.run, figure8CommitScenario.until);
    expect(leadersOf(later)).toEqual([]);
    expect(later.hosts[4].server.votesGranted).toEqual([5, 4]);
    expect(later.hosts[4].server.votesRefused.slice().sort()).toEqual([2, 3]);
  });

  it('with the rule off, S1 commits entry 2 in (c)', () => {
    expect(simulateRaftRun(figure8UnsafeScenario.run, FIGURE_8_TIMES.c).hosts[0].server.commitIndex).toBe(2);
  });
});
