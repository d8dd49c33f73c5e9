/** Detects leaders that ignore their followers' responses, and servers that don't apply committed entries. */
import { entryAt, isQuorum, type LogIndex, type ServerId, type Term } from '../../engine/cluster-model';
import type { AppendEntries } from '../../engine/raft';
import type { Microseconds, SimulatedCluster, Transition } from '../../engine/sim';
import { MistakeDetector } from './mistake-types';

interface Refusal {
  readonly leader: ServerId;
  readonly follower: ServerId;
  readonly index: LogIndex;
  readonly since: Microseconds;
  readonly times: number;
}

interface PendingCommit {
  readonly index: LogIndex;
  readonly since: Microseconds;
}

/** It counts as a mistake if a leader keeps sending a request that has been rejected this many times. */
const MIN_REPEATED_REJECTIONS = 5;

export class IgnoredAckDetector extends MistakeDetector {
  /** The highest index that each follower has acknowledged, by leader and term. */
  private matches = new Map<string, Map<ServerId, LogIndex>>();
  private readonly refusals = new Map<string, Refusal>();
  /** Entries that a majority stores but the leader does not commit, and committed entries that are not applied. */
  private readonly uncommitted = new Map<ServerId, PendingCommit>();
  private readonly unapplied = new Map<ServerId, PendingCommit>();
  /** Servers whose applied entries are recorded. */
  private readonly applying = new Set<ServerId>();

  /** Reports any stall that has already lasted too long, and starts measuring again. */
  clear(at: Microseconds): void {
    for (const server of [...this.uncommitted.keys()]) this.wait('neverCommits', server, null, at);
    for (const server of [...this.unapplied.keys()]) this.wait('neverApplies', server, null, at);
    for (const key of [...this.refusals.keys()]) this.agree(key, at);
  }

  see({ server, after, kind, flight, at }: Transition, cluster: SimulatedCluster): void {
    if (server === null || after === null) return;
    for (const packet of this.notes.sent) {
      if (packet.type !== 'AppendEntries') continue;
      // A request with a lower prevLogIndex than the rejected one shows that the leader backed up, even if the request
      // gets lost.
      const { to, term, prevLogIndex } = packet;
      const key = `${server} ${to} ${term}`;
      if (prevLogIndex < (this.refusals.get(key)?.index ?? 0)) this.refusals.delete(key);
    }
    if (after.lastApplied > 0) this.applying.add(server);
    const { commitIndex, lastApplied } = after;
    this.wait(
      'neverApplies',
      server,
      commitIndex > lastApplied && this.applying.has(server) ? lastApplied + 1 : null,
      at,
    );
    if (after.role !== 'leader') {
      this.wait('neverCommits', server, null, at);
      return;
    }
    const packet = kind === 'deliver' ? (flight?.packet ?? null) : null;
    if (packet?.type === 'AppendEntriesResponse' && packet.term === after.currentTerm) {
      const request = this.notes.messages.get(packet.re);
      if (packet.success) this.confirm(server, packet.from, packet.matchIndex, after.currentTerm, at);
      else if (request?.type === 'AppendEntries') this.refuse(request, at);
    }
    this.wait('neverCommits', server, this.ready(server, after, cluster), at);
  }

  private wait(
    type: 'neverCommits' | 'neverApplies',
    server: ServerId,
    index: LogIndex | null,
    at: Microseconds,
  ): void {
    const all = type === 'neverCommits' ? this.uncommitted : this.unapplied;
    const known = all.get(server);
    if (known?.index === index) return;
    if (known !== undefined && at - known.since >= this.notes.patience) {
      const lasted = (at - known.since) / 1000;
      this.notes.reportMistake(known.since, { type, server: this.notes.name(server), index: known.index, lasted });
    }
    if (index === null) all.delete(server);
    else all.set(server, { index, since: at });
  }

  private confirm(leader: ServerId, follower: ServerId, index: LogIndex, term: Term, at: Microseconds): void {
    this.agree(`${leader} ${follower} ${term}`, at);
    const key = `${leader} ${term}`;
    const all = this.matches.get(key) ?? new Map<ServerId, LogIndex>();
    // Only the newest terms matter.
    if (!this.matches.has(key) && this.matches.size > 20) this.matches = new Map([...this.matches].slice(-10));
    this.matches.set(key, all);
    all.set(follower, Math.max(index, all.get(follower) ?? 0));
  }

  /** The leader's first uncommitted index, if a majority has acknowledged an uncommitted entry from its term. */
  private ready(
    server: ServerId,
    { commitIndex, currentTerm, log, configuration }: NonNullable<Transition['after']>,
    { hosts }: SimulatedCluster,
  ): LogIndex | null {
    if (!this.notes.coverage.has(server, 'commitIndex') || log.index <= commitIndex || log.term !== currentTerm)
      return null;
    const matches = this.matches.get(`${server} ${currentTerm}`);
    if (matches === undefined) return null;
    const values = [...matches.values()].filter((index) => index > commitIndex);
    for (const index of values.sort((a, b) => a - b)) {
      const holders = hosts.map(({ id }) => id).filter((id) => id === server || (matches.get(id) ?? 0) >= index);
      if (entryAt(log, index)?.term === currentTerm && isQuorum(configuration, holders)) return commitIndex + 1;
    }
    return null;
  }

  private refuse(request: AppendEntries, at: Microseconds): void {
    const { id, from: leader, to: follower, term, prevLogIndex: index } = request;
    const key = `${leader} ${follower} ${term}`;
    const known = this.refusals.get(key);
    // Don't count the rejection of a request that was sent before the leader saw the first rejection. And if the
    // follower rejects an entry that it has already acknowledged, the leader is right to insist.
    const isConfirmed = index <= (this.matches.get(`${leader} ${term}`)?.get(follower) ?? 0);
    if (index === 0 || isConfirmed || (known !== undefined && (this.notes.sentAt.get(id) ?? 0) <= known.since)) return;
    if (known !== undefined && index >= known.index) {
      this.refusals.set(key, { ...known, times: known.times + 1 });
      return;
    }
    this.agree(key, at);
    this.refusals.set(key, { leader, follower, index, since: at, times: 1 });
  }

  /** Ends a streak of rejections of the same request, and reports it if it was long enough. */
  private agree(key: string, at: Microseconds): void {
    const known = this.refusals.get(key);
    this.refusals.delete(key);
    if (known === undefined || known.times < MIN_REPEATED_REJECTIONS) return;
    const { leader, follower, index, times, since } = known;
    const { name } = this.notes;
    const lasted = (at - since) / 1000;
    this.notes.reportMistake(since, {
      type: 'neverGoesBack',
      server: name(leader),
      follower: name(follower),
      index,
      times,
      lasted,
    });
  }
}
