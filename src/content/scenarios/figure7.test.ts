import { describe, expect, it } from 'vitest';
import { entriesBetween, type Log } from '../../engine/cluster-model';
import { isUpToDate } from '../../engine/raft';
import { MILLISECOND, type SimulatedCluster, simulateRaftRun, type Transition } from '../../engine/sim';
import { FIGURE_7_LOGS, FIGURE_7_MATCHED_AT, FIGURE_7_REPAIRED_AT } from '.';
import { figure7ConflictHintScenario, figure7Scenario } from './figure7';

const LEADER = 1;
/** The servers' IDs, by their letters in the figure. */
const SERVERS = { leader: 1, a: 2, b: 3, c: 4, d: 5, e: 6, f: 7 } as const;
type Name = keyof typeof SERVERS;
const NAMES = Object.keys(SERVERS) as Name[];

const terms = (log: Log): number[] => entriesBetween(log, 1, log.index).map(({ term }) => term);
const logsOf = (cluster: SimulatedCluster) => cluster.hosts.map(({ server }) => terms(server.log));
const byName = <T>(value: (server: number, name: Name) => T) =>
  Object.fromEntries(NAMES.map((name) => [name, value(SERVERS[name], name)])) as Record<Name, T>;

function play(run = figure7Scenario.run, until = FIGURE_7_REPAIRED_AT): Transition[] {
  const transitions: Transition[] = [];
  simulateRaftRun(run, until, (transition) => {
    transitions.push(transition);
  });
  return transitions;
}

/** Number of rejections by the consistency check, for each follower. */
function rejections(transitions: readonly Transition[]): Record<Name, number> {
  return byName(
    (server) =>
      transitions.filter(
        ({ flight, rules }) =>
          flight?.packet.from === server && (rules.includes('stepBack') || rules.includes('jumpBack')),
      ).length,
  );
}

describe('Figure 7 (§5.3)', () => {
  const start = simulateRaftRun(figure7Scenario.run, 0);

  it('starts with the logs of the figure', () => {
    expect(logsOf(start)).toEqual(FIGURE_7_LOGS);
  });

  it('the leader of term 8 is elected by a, b, e and f; c and d deny their votes, because their logs are more up to date', () => {
    const answers = play().flatMap(({ events }) =>
      events.flatMap((event) =>
        event.type === 'send' && event.flight.packet.type === 'RequestVoteResponse' ? [event.flight.packet] : [],
      ),
    );
    const who = (granted: boolean) =>
      NAMES.filter((name) =>
        answers.some(({ from, voteGranted }) => from === SERVERS[name] && voteGranted === granted),
      );
    expect(who(true)).toEqual(['a', 'b', 'e', 'f']);
    expect(who(false)).toEqual(['c', 'd']);
    expect(answers.every(({ to, term }) => to === LEADER && term === 8)).toBe(true);
    const leader = simulateRaftRun(figure7Scenario.run, FIGURE_7_MATCHED_AT).hosts[0].server;
    expect([leader.role, leader.currentTerm]).toEqual(['leader', 8]);
  });

  it('the votes available to each server follow the order of the logs', () => {
    const votes = byName((candidate) => {
      const { log } = start.hosts[candidate - 1].server;
      return start.hosts.filter(({ server }) => isUpToDate(log.term, log.index, server.log)).length;
    });
    expect(votes).toEqual({ f: 1, b: 2, e: 3, a: 4, leader: 5, c: 6, d: 7 });
    const electable = NAMES.filter((name) => votes[name] >= 4);
    expect(electable).toEqual(['leader', 'a', 'c', 'd']);
  });

  it('entry 9 is on four of seven servers and may be committed; entry 10 is on three and cannot be', () => {
    const holders = (index: number) => NAMES.filter((name) => FIGURE_7_LOGS[SERVERS[name] - 1][index - 1] === 6);
    expect(holders(9)).toEqual(['leader', 'a', 'c', 'd']);
    expect(holders(10)).toEqual(['leader', 'c', 'd']);
  });

  it('nextIndex starts at 11 for every follower', () => {
    let first: readonly number[] = [];
    simulateRaftRun(figure7Scenario.run, FIGURE_7_REPAIRED_AT, ({ rules }, cluster) => {
      if (rules.includes('initLeader')) first = cluster.hosts[0].server.nextIndex.slice(2);
    });
    expect(first).toEqual([11, 11, 11, 11, 11, 11]);
  });

  it('without hints there is one rejection per differing entry', () => {
    const { leader: _, ...followers } = rejections(play());
    expect(followers).toEqual({ a: 1, b: 6, c: 0, d: 0, e: 5, f: 7 });
  });

  it('the logs match where the figure says', () => {
    const met = new Map<number, number>();
    for (const { flight } of play(figure7Scenario.run, FIGURE_7_MATCHED_AT)) {
      const packet = flight?.packet;
      if (packet?.type !== 'AppendEntriesResponse' || !packet.success || met.has(packet.from)) continue;
      met.set(packet.from, packet.prevLogIndex);
    }
    const { leader: _, ...points } = byName((server) => met.get(server));
    expect(points).toEqual({ a: 9, b: 4, c: 10, d: 10, e: 5, f: 3 });
  });

  it('after heartbeats alone, c and d keep their extra entries, and nothing is committed', () => {
    const cluster = simulateRaftRun(figure7Scenario.run, FIGURE_7_MATCHED_AT);
    const [own] = FIGURE_7_LOGS;
    expect(logsOf(cluster)).toEqual([own, own, own, [...own, 6], [...own, 7, 7], own, own]);
    expect(cluster.hosts.map(({ server }) => server.commitIndex)).toEqual([0, 0, 0, 0, 0, 0, 0]);
  });

  it('one entry of term 8 makes all logs equal and commits everything before it', () => {
    const cluster = simulateRaftRun(figure7Scenario.run, FIGURE_7_REPAIRED_AT);
    const log = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8];
    expect(logsOf(cluster)).toEqual([log, log, log, log, log, log, log]);
    expect(cluster.hosts[0].server.commitIndex).toBe(11);
  });

  it('with the conflict hint one rejection skips a whole term, or the missing end of a log', () => {
    const { leader: _, ...followers } = rejections(play(figure7ConflictHintScenario.run));
    expect(followers).toEqual({ a: 1, b: 1, c: 0, d: 0, e: 2, f: 2 });
    expect(logsOf(simulateRaftRun(figure7ConflictHintScenario.run, 880 * MILLISECOND))[6]).toEqual([
      1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8,
    ]);
  });
});
