/** What has been committed and applied so far. A crash erases a server's commitIndex, but not these facts. */
import { type Entry, entriesBetween, entryAt, type Log, type LogIndex } from '../../engine/cluster-model';
import { isSameCommand } from '../../engine/invariants/safety-property';
import type { AnyCluster, AnyTransition } from '../../engine/sim';
import { actsAsLeader, commitIndexAdvance } from '../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../engine/trace/frame-at';
import type { AppliedState } from '../../engine/trace/missed-value';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import type { Trace } from '../../engine/trace/trace-types';
import { committedEntries } from '../logs/committed-entries';

export interface Commit {
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** Empty if a recording doesn't have the entries. */
  readonly entries: readonly Entry[];
  /** The entries that repeat a client's request, each with the index of the first copy. */
  readonly retries: readonly { readonly entry: Entry; readonly first: LogIndex }[];
}

function holds(log: Log, { index, term, command }: Entry): boolean {
  const own = entryAt(log, index);
  return own?.term === term && isSameCommand(own.command, command);
}

/** The entries of an initial log belong to client 0, and aren't requests. */
const requestOf = ({ command }: Entry): string | null =>
  command.type === 'client' && command.client > 0 ? `${command.client} ${command.serial}` : null;

export class CommitHistory {
  newest: AppliedState = { lastApplied: 0, values: new Map() };
  /** The last committed entry. There are several only if a rule has been broken. */
  private committed: readonly Log[] = [];
  private readonly firstCopies = new Map<string | null, Entry>();
  private readonly kit: ProtocolKit;
  private readonly cluster: AnyCluster;

  /** @param cluster the cluster whose transitions will be read */
  constructor(trace: Trace, cluster: AnyCluster) {
    this.kit = trace.kit;
    this.cluster = cluster;
    if (!trace.kit.hasRoles) return;
    const frame = frameAt(trace, cluster.time);
    this.committed = committedEntries(trace, frame);
    this.newest = frame.servers.reduce((a, b) => (b.lastApplied > a.lastApplied ? b : a));
  }

  isCommitted(entry: Entry): boolean {
    return this.committed.some((log) => holds(log, entry));
  }

  /** Returns what a leader commits in this transition, leaving out the entries that an earlier leader committed. */
  read(transition: AnyTransition): Commit | null {
    const { server, after, at } = transition;
    if (server === null || after?.log === undefined) return null;
    if (!transition.recorded && (after.lastApplied ?? 0) > this.newest.lastApplied)
      this.newest = this.kit.viewOf(this.cluster.hosts[server - 1], this.cluster, at);
    const advance = commitIndexAdvance(transition);
    if (advance === null || !actsAsLeader(transition)) return null;
    const { log, currentTerm } = after;
    const { from, to } = advance;
    const all = entriesBetween(log, from + 1, Math.min(to, log.index));
    if (all.length !== to - from) return { from: from + 1, to, entries: [], retries: [] };
    const firstNew = all.findIndex((entry) => entry.term === currentTerm || !this.isCommitted(entry));
    const entries = all.slice(Math.max(0, firstNew));
    const last = all[all.length - 1];
    this.committed = [last, ...this.committed.filter((older) => !holds(last, older))];
    for (const entry of all) if (!this.firstCopies.has(requestOf(entry))) this.firstCopies.set(requestOf(entry), entry);
    const retries = entries.flatMap((entry) => {
      const first = requestOf(entry) === null ? undefined : this.firstCopies.get(requestOf(entry));
      return first && first.index < entry.index && holds(log, first) ? { entry, first: first.index } : [];
    });
    return { from: entries[0].index, to, entries, retries };
  }
}
