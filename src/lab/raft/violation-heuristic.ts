/**
 * A cheap test for possible violations during the search. It may raise false alarms, so the invariants have the last
 * word.
 */
import { type Entry, entryAt, type Log, type ServerId, type Term } from '../../engine/raft';
import type { ServerHost, SimulatedClient, SimulatedCluster } from '../../engine/sim';

/** The leaders and commits seen so far. It's immutable, so that copies of a cluster can share it. */
export interface LeadersAndCommitsSeen {
  readonly leaders: readonly { readonly term: Term; readonly server: ServerId }[];
  /** The last committed entry, with the term of the leader that committed it. */
  readonly committed: Entry | null;
  readonly committedIn: Term;
}

export const NO_LEADERS_OR_COMMITS_SEEN: LeadersAndCommitsSeen = { leaders: [], committed: null, committedIn: 0 };

/** Inspects a cluster after each transition. */
export class ViolationHeuristic {
  past: LeadersAndCommitsSeen;
  suspicious = false;
  private logs: (Log | undefined)[] = [];
  private recent: SimulatedClient['recent'] | null = null;

  constructor(past: LeadersAndCommitsSeen) {
    this.past = past;
  }

  /** Whether a property may have been violated. */
  look(cluster: SimulatedCluster): boolean {
    for (const host of cluster.hosts) if (host.status !== 'crashed') this.inspectServer(host, cluster);
    for (const client of cluster.clients) if (client.recent !== this.recent) this.lookAtAnswers(client);
    return this.suspicious;
  }

  /**
   * Checks a client's latest response, using the fact that the values written to x increase with the serial numbers.
   */
  private lookAtAnswers({ recent }: SimulatedClient): void {
    this.recent = recent;
    const last = recent.at(-1);
    if (last === undefined || last.status !== 'ok') return;
    const value = Number(last.value);
    if (value > last.serial) this.suspicious = true;
    if (last.operation.type !== 'read') return;
    for (const { operation, serial, finishedAt, status } of recent) {
      if (status === 'ok' && operation.type === 'put' && finishedAt < last.invokedAt && value < serial)
        this.suspicious = true;
    }
  }

  private inspectServer({ id, server }: ServerHost, cluster: SimulatedCluster): void {
    const { past } = this;
    if (server.role === 'leader') this.lookAtLeader(id, server.currentTerm, server.log);
    if (server.commitIndex > 0) {
      const entry = entryAt(server.log, server.commitIndex);
      if (entry !== null && entry !== past.committed) this.lookAtCommit(entry, server.currentTerm, cluster);
    }
    const before = this.logs[id];
    if (server.log !== before) {
      if (before !== undefined && !agree(before, server.log)) this.suspicious = true;
      this.logs[id] = server.log;
      for (const other of cluster.hosts) if (!agree(server.log, other.server.log)) this.suspicious = true;
    }
  }

  private lookAtLeader(server: ServerId, term: Term, log: Log): void {
    const { leaders, committed, committedIn } = this.past;
    for (const known of leaders) {
      if (known.term !== term) continue;
      if (known.server !== server) this.suspicious = true;
      return;
    }
    this.past = { ...this.past, leaders: [...leaders, { term, server }] };
    if (committed !== null && committedIn < term && !holds(log, committed)) this.suspicious = true;
  }

  private lookAtCommit(entry: Entry, term: Term, { hosts }: SimulatedCluster): void {
    const { committed } = this.past;
    if (committed !== null && entry.index <= committed.index) {
      if (!holds(committed, entry)) this.suspicious = true;
      return;
    }
    if (committed !== null && !holds(entry, committed)) this.suspicious = true;
    this.past = { ...this.past, committed: entry, committedIn: term };
    for (const { server, status } of hosts) {
      if (status === 'crashed' || server.role !== 'leader' || server.currentTerm <= term) continue;
      if (!holds(server.log, entry)) this.suspicious = true;
    }
  }
}

/** Whether a log holds an entry. Entries covered by a snapshot are assumed to be correct. */
function holds(log: Log, entry: Entry): boolean {
  const present = entryAt(log, entry.index);
  return present === null ? entry.index < log.index : present.term === entry.term;
}

/** Whether two logs satisfy Log Matching. Equal prefixes are the same object, so matching entries must be identical. */
function agree(a: Log, b: Log): boolean {
  let one: Log | null = a;
  let other: Log | null = b;
  while (one !== null && other !== null && one !== other) {
    if (one.index > other.index) one = one.previous;
    else if (other.index > one.index) other = other.previous;
    else if (one.term === other.term) return false;
    else {
      one = one.previous;
      other = other.previous;
    }
  }
  return true;
}
