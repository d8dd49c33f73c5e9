/**
 * The stalls that belong to the real protocols, so they aren't bugs of ours. Most have a remedy that an operator would
 * use, after which the cluster has to recover like any other.
 */
import { isMember, isQuorum } from '../../engine/cluster-model';
import { findViolations } from '../../engine/invariants/safety-monitor';
import { isCandidateUpToDate, mayStartElection, priorityOf, type RaftOptions } from '../../engine/raft';
import type { Run } from '../../engine/sim';
import type { HealingCluster } from './healing-cluster';
import { isLeaderless, type Symptom } from './symptoms';

interface KnownStall {
  readonly source: string;
  explains(healing: HealingCluster, symptom: Symptom): boolean;
  remedy?(healing: HealingCluster): void;
}

const WRITE = { type: 'put', key: 'x', value: '1' } as const;

const raftServersOf = ({ raft, healed }: HealingCluster) =>
  raft === null ? [] : healed.map((id) => raft.hosts[id - 1].server);

const hasOption = ({ raft }: HealingCluster, option: keyof RaftOptions): boolean => Boolean(raft?.options[option]);

/** The healed servers that the latest configuration leaves out, but that never heard so. */
function removedServersOf(healing: HealingCluster) {
  const servers = raftServersOf(healing);
  const [latest] = servers.toSorted(({ log: a }, { log: b }) => b.term - a.term || b.index - a.index);
  return servers.filter((server) => !isMember(latest.configuration, server.id) && mayStartElection(server));
}

export const KNOWN_STALLS = {
  /** A removed server gets no heartbeats, so it keeps starting elections, and its term deposes each leader. */
  removedServer: {
    source: 'Raft paper, §6',
    explains: (healing) =>
      !hasOption(healing, 'stickyLeader') && !hasOption(healing, 'preVote') && removedServersOf(healing).length > 0,
    remedy: (healing) => healing.shutDown(removedServersOf(healing).map(({ id }) => id)),
  },
  /**
   * A server that reaches only part of the cluster keeps disrupting it, unless Raft has both PreVote and CheckQuorum. Even
   * then, it may lead a majority of its own, which leaves out some of the healed servers.
   */
  halfConnectedServer: {
    source: 'Jensen, Howard, and Mortier, “Examining Raft’s behaviour during partial network failures” (2021)',
    explains: (healing) =>
      healing.halfConnected.some(
        (id) =>
          !(hasOption(healing, 'preVote') && hasOption(healing, 'checkQuorum')) ||
          healing.raft?.hosts[id - 1].server.role === 'leader',
      ),
    remedy: (healing) => healing.shutDown(healing.halfConnected),
  },
  /** Until a leader appends an entry from its own term, it can neither commit older entries nor overwrite any. */
  noNoop: {
    source: 'Raft paper, §5.4.2 and §8',
    explains: ({ raft, leaders }) => raft?.options.noop === false && leaders.some(({ log, term }) => log.term < term),
    remedy: (healing) => healing.request(WRITE, healing.leaders[0].id),
  },
  /** Only servers with priority 0 have a log that a majority would vote for. */
  onlyPriorityZeroCanWin: {
    source: 'Raft paper, §5.4.1',
    explains: (healing, { kind }) => {
      const servers = raftServersOf(healing);
      const winners = servers.filter(({ log, configuration }) => {
        const voters = servers.filter((one) =>
          isCandidateUpToDate(one, { lastLogTerm: log.term, lastLogIndex: log.index }),
        );
        return isQuorum(
          configuration,
          voters.map(({ id }) => id),
        );
      });
      return (
        kind === 'leader' &&
        !winners.some(mayStartElection) &&
        winners.some(({ options, id }) => priorityOf(options, id) === 0)
      );
    },
    remedy: (healing) => {
      if (healing.raft) healing.act({ type: 'setOptions', options: { ...healing.raft.options, priorities: [] } });
    },
  },
  /** A leader never goes back below matchIndex, because a server must not lose what it has acknowledged. */
  wipedFollower: {
    source: 'Ongaro’s dissertation, §3.8',
    explains: (healing) =>
      raftServersOf(healing).some(({ matchIndex }) =>
        healing.cluster.wiped?.some((id) => matchIndex[id] > (healing.raft?.hosts[id - 1].server.log.index ?? 0)),
      ),
    remedy: (healing) => {
      for (const { id: server } of healing.leaders) healing.act({ type: 'crash', server }, { type: 'restart', server });
    },
  },
  /** A server that lost its disk can help elect a leader that's missing committed entries, and nothing repairs that. */
  wipeBrokeSafety: {
    source: 'Ongaro’s dissertation, §3.8',
    explains: ({ cluster, runOfGroup, now }) =>
      cluster.wiped !== undefined && findViolations(runOfGroup as Run, now).length > 0,
  },
  /** A server that missed the messages about a chosen value doesn't learn it until it runs the algorithm itself. */
  uninformedLearner: {
    source: 'Lamport, “Paxos Made Simple” (2001), §2.3',
    explains: (healing, { kind }) => isLeaderless(healing) && kind === 'logs',
    remedy: (healing) => {
      for (const id of healing.healed) {
        healing.request(WRITE, id);
        healing.wait(2 * healing.cluster.timing.electionMax);
      }
    },
  },
  /** A commit needs every participant, and a participant that voted yes has to wait for the decision. */
  blockedCommit: {
    source: 'Skeen, “Nonblocking Commit Protocols” (1981)',
    explains: ({ kit, healed, ids }) => kit.id === 'two-phase-commit' && healed.length < ids.length,
    remedy: (healing) => healing.heal(healing.ids),
  },
  /** Replicas keep nothing on disk, so a restarted one counts as failed until a majority of the others has helped it. */
  tooManyRecovering: {
    source: 'Liskov and Cowling, “Viewstamped Replication Revisited” (2012), §4.3',
    explains: ({ kit, servers, ids }) =>
      kit.id === 'viewstamped-replication' &&
      servers.filter(({ stateLabel }) => stateLabel?.state !== 'recovering').length <= ids.length / 2,
  },
} satisfies Record<string, KnownStall>;

export type KnownStallId = keyof typeof KNOWN_STALLS;

export function knownStallOf(healing: HealingCluster, symptom: Symptom) {
  const stalls = Object.entries(KNOWN_STALLS) as [KnownStallId, KnownStall][];
  const [id, stall] = stalls.find(([, { explains }]) => explains(healing, symptom)) ?? [];
  return id && { id, remedy: stall?.remedy };
}
