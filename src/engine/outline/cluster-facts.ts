/** The part of a Raft cluster's state that a story is about, without its timers and messages. */
import type { Entry, ServerId } from '../cluster-model';
import type { RaftOptions } from '../raft';
import type { NetworkState, ServerHost, SimulatedCluster } from '../sim/cluster-state';

export interface ServerFacts {
  readonly status: ServerHost['status'];
  readonly role: ServerHost['server']['role'];
  readonly term: number;
  readonly vote: ServerId | null;
  readonly log: Entry;
  readonly commit: number;
  /** The votes that a candidate has counted. */
  readonly votes: readonly ServerId[];
  /** How far a leader knows each log to match its own, by ID. Anything below its commit index makes no difference. */
  readonly matches: readonly number[];
  /** Set if the server goes on to lead or to answer a read with this commit index. Otherwise, a follower's makes no difference. */
  showsCommit?: true;
  /** Set if the reader's drag brought this commit index and nothing else. */
  readonly learnsCommit?: true;
}

export type LinkFacts = Pick<NetworkState, 'groups' | 'isolated' | 'cuts' | 'holds'>;

export interface ClusterFacts {
  readonly servers: readonly ServerFacts[];
  readonly links: LinkFacts;
  readonly options: RaftOptions;
}

export function serverFactsOf({ status, server }: ServerHost): ServerFacts {
  const { role, currentTerm: term, votedFor: vote, log, commitIndex: commit } = server;
  const votes = role.endsWith('candidate') ? server.votesGranted.toSorted() : [];
  const matches = role === 'leader' ? Array.from(server.matchIndex, (index) => Math.max(index, commit)) : [];
  return { status, role, term, vote, log, commit, votes, matches };
}

export const linkFactsOf = ({ network: { groups, isolated, cuts, holds } }: SimulatedCluster): LinkFacts => ({
  groups,
  isolated,
  cuts,
  holds,
});

export const clusterFactsOf = (cluster: SimulatedCluster): ClusterFacts => ({
  servers: cluster.hosts.map(serverFactsOf),
  links: linkFactsOf(cluster),
  options: cluster.options,
});

/** Whether nothing has changed that a story would mention, which leaves out a follower's commit index. */
export const isUnchanged = (a: ServerFacts, b: ServerFacts): boolean =>
  a.status === b.status &&
  a.role === b.role &&
  a.term === b.term &&
  a.vote === b.vote &&
  a.log === b.log &&
  (a.role !== 'leader' || a.commit === b.commit) &&
  `${a.votes} ${a.matches}` === `${b.votes} ${b.matches}`;
