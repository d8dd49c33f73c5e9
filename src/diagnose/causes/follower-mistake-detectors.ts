/** Mistakes in what followers commit, in what servers apply, and in their snapshots (§5.3, §7). */
import { entryAt, type LogIndex, type ServerId } from '../../engine/cluster-model';
import type { Microseconds, ServerSummary, SimulatedCluster, Transition } from '../../engine/sim';
import { type FoundMistake, MistakeDetector } from './mistake-types';

/** A follower may commit only up to leaderCommit, and only entries that its leader has too. */
export class FollowerCommitMistakeDetector extends MistakeDetector {
  /** The highest leaderCommit or snapshot index sent to each server. Null if the recording is missing some sends. */
  private readonly leaderCommits = this.notes.hasCaveat('receivedUnsent') ? null : new Map<ServerId, LogIndex>();

  /** The index of the highest entry that has been sent to each server. */
  private readonly offered = new Map<ServerId, LogIndex>();
  private readonly pendingMistakes: FoundMistake[] = [];

  see({ server, before, after, at, action }: Transition, cluster: SimulatedCluster): void {
    for (const packet of this.notes.sent) {
      const sent =
        packet.type === 'AppendEntries'
          ? packet.leaderCommit
          : packet.type === 'InstallSnapshot'
            ? packet.lastIncludedIndex
            : 0;
      if (packet.type === 'AppendEntries' || packet.type === 'InstallSnapshot') {
        const last = packet.type === 'AppendEntries' ? (packet.entries.at(-1)?.index ?? 0) : packet.lastIncludedIndex;
        this.offered.set(packet.to, Math.max(last, this.offered.get(packet.to) ?? 0));
      }
      if (sent > 0) this.leaderCommits?.set(packet.to, Math.max(sent, this.leaderCommits.get(packet.to) ?? 0));
    }
    if (server === null || before === null || after === null || action !== null) return;
    if (this.notes.recordsMessagesTo(server, after.currentTerm, 'entries', cluster))
      this.grown(server, before, after, at);
    const { commitIndex: index, currentTerm: term } = after;
    if (index <= before.commitIndex || after.role === 'leader') return;
    const leader = cluster.hosts.find(
      ({ id, status, server: one }) =>
        id !== server && status !== 'crashed' && one.role === 'leader' && one.currentTerm === term,
    );
    const own = entryAt(after.log, index);
    const others = leader === undefined ? null : entryAt(leader.server.log, index);
    const { name } = this.notes;
    const isKnown = own?.index === index && others?.index === index && own.term > 0 && others.term > 0;
    if (leader === undefined || !isKnown || own.term === others.term) {
      const told = Math.max(this.leaderCommits?.get(server) ?? 0, after.snapshot?.last.index ?? 0);
      // A leader commits without being told to, and this server may have been the leader before the recording began or
      // before its role was recorded.
      const hasLed = [before, after].some(
        (state) => state.currentTerm === 0 || this.notes.mayHaveLed(server, state.currentTerm),
      );
      const isRecorded = (['entries', 'leaderCommit'] as const).every((kind) =>
        this.notes.recordsMessagesTo(server, term, kind, cluster),
      );
      if (isRecorded && !hasLed && index > told)
        this.pendingMistakes.push({ type: 'committedUntold', server: name(server), index, told, at });
      return;
    }
    this.notes.reportMistake(at, {
      type: 'committedOther',
      server: name(server),
      leader: name(leader.id),
      index,
      entryTerm: own.term,
      leaderTerm: others.term,
    });
  }

  /**
   * Detects entries that no leader sent. Skips entries from terms with no recorded election, because they may have been
   * sent before the recording began.
   */
  private grown(server: ServerId, before: ServerSummary, after: ServerSummary, at: Microseconds): void {
    const { index, term: entryTerm } = after.log;
    const isOffered = index <= (this.offered.get(server) ?? 0);
    const mayBeLegitimate = this.notes.mayHaveLed(server, entryTerm) || !this.notes.stood.has(entryTerm);
    if (
      this.leaderCommits === null ||
      index <= before.log.index ||
      after.snapshot !== before.snapshot ||
      isOffered ||
      mayBeLegitimate
    )
      return;
    this.notes.reportMistake(at, { type: 'appendedAlone', server: this.notes.name(server), index, entryTerm });
  }

  override end(): void {
    // Not every recording includes leaderCommit.
    if ((this.leaderCommits?.size ?? 0) > 0)
      for (const one of this.pendingMistakes) this.notes.reportMistake(one.at, one);
  }
}

/** Checks the order in which entries are applied, and that snapshots hold only applied ones. */
export class ApplyOrderMistakeDetector extends MistakeDetector {
  private readonly last = new Map<ServerId, LogIndex>();
  /** The next index that each server would have applied when it crashed. Its old process may still apply it. */
  private readonly late = new Map<ServerId, LogIndex>();
  /**
   * The first entry that each server skipped. It becomes null if the server then applies entries in order, since the
   * recording may just be missing a line.
   */
  private readonly skipped = new Map<ServerId, FoundMistake | null>();
  /** The last included index of every snapshot that each server took or was sent. */
  private readonly bases = new Map<ServerId, Set<LogIndex>>();

  see({ server, before, after, action, seq, at }: Transition): void {
    for (const packet of this.notes.sent)
      if (packet.type === 'InstallSnapshot') this.basesOf(packet.to).add(packet.lastIncludedIndex);
    if (server === null || after === null) return;
    if (action?.type === 'crash' || action?.type === 'restart') {
      const last = this.last.get(server);
      if (last !== undefined) this.late.set(server, last + 1);
      this.last.delete(server);
    }
    const bases = this.basesOf(server);
    const { items } = this.notes.recording.steps[seq - 1];
    const indexes = items.flatMap((item) => (item.type === 'apply' ? [item.entry.index] : []));
    const base = after.snapshot?.last.index ?? 0;
    const applied = Math.max(this.last.get(server) ?? base, after.lastApplied, ...indexes);
    if (action === null && after.snapshot !== before?.snapshot && base > applied && !bases.has(base)) {
      this.notes.reportMistake(at, { type: 'snapshotAhead', server: this.notes.name(server), index: base, applied });
    }
    if (base > 0) bases.add(base);
    for (const index of indexes) {
      // Applying starts over after a restart, and not every recording includes restarts.
      if (index === base + 1 && !this.notes.coverage.tellsRestarts) this.last.delete(server);
      const previous = this.last.get(server);
      if (previous === undefined && index > 1 && this.late.get(server) === index) {
        this.late.set(server, index + 1);
        continue;
      }
      this.last.set(server, index);
      if (previous === undefined || index === previous + 1 || bases.has(index - 1)) {
        if (this.skipped.has(server)) this.skipped.set(server, null);
        continue;
      }
      const name = this.notes.name(server);
      const mistake = { type: 'appliedOutOfOrder', server: name, before: previous, index } as const;
      if (index <= previous || this.skipped.has(server)) this.notes.reportMistake(at, mistake);
      else this.skipped.set(server, { ...mistake, at });
    }
  }

  override end(): void {
    for (const skipped of this.skipped.values()) if (skipped !== null) this.notes.reportMistake(skipped.at, skipped);
  }

  private basesOf(server: ServerId): Set<LogIndex> {
    const known = this.bases.get(server) ?? new Set<LogIndex>();
    this.bases.set(server, known);
    return known;
  }
}
