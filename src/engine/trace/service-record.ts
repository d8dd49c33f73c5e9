/** What a trace remembers of the service that its cluster gave: when it was available, and how long each write took. */

import { entryAt, type ServerId } from '../cluster-model';
import type { AnyCluster, Microseconds, Transition } from '../sim';
import { isReadOperation } from '../sim/operation-text';
import { actionsOfType } from './actions-of-type';
import { keepRecent } from './record-key-moments';
import type { AvailabilityPeriod, Trace, WriteRecord } from './trace-types';

/** A period without an available leader, after one with a leader. The wait for the first election isn't an outage. */
export interface Outage {
  readonly from: Microseconds;
  /** Null if the outage hasn't ended. */
  readonly to: Microseconds | null;
  /** The failure that began it, or null if there's none to repeat, as when heartbeats were lost. */
  readonly failure: 'crash' | 'pause' | 'cut' | 'disk' | null;
  readonly before: AvailabilityPeriod;
  readonly after: AvailabilityPeriod | null;
}

/** A recording doesn't say which links work, and the other protocols have their own rules for committing. */
export const hasAvailability = ({ kit, source }: Trace): boolean =>
  kit.availableLeader !== undefined && source.origin === null;

export const isAvailableAt = ({ leadership }: Trace, time: Microseconds): boolean =>
  leadership.findLast(({ from }) => from <= time)?.leader !== null;

/** The latest outage that began by `time`, as it was known at `known`. */
export function outageAt({ leadership, marks, run }: Trace, time: Microseconds, known = time): Outage | null {
  const i = leadership.findLastIndex(({ from, leader }) => from <= time && leader === null);
  if (i < 1) return null;
  const after = leadership[i + 1]?.from <= known ? leadership[i + 1] : null;
  const { from } = leadership[i];
  const { type, at } = marks.findLast(({ at }) => at <= from) ?? {};
  const disk = actionsOfType(run, 'setDisk').some(({ at }) => at === from) ? 'disk' : null;
  const failure = at === from && (type === 'crash' || type === 'pause' || type === 'cut') ? type : disk;
  return { from, to: after?.from ?? null, failure, before: leadership[i - 1], after };
}

/** Call this whenever the servers' roles, configurations, or disks, or the network, may have changed. */
export function recordLeadership(trace: Trace, cluster: AnyCluster): void {
  const newest = hasAvailability(trace) ? trace.kit.availableLeader?.(cluster) : newestLeader(trace);
  const { server: leader = null, term = 0 } = newest ?? {};
  const last = trace.leadership.at(-1);
  if (last?.leader !== leader || last.term !== term) keepRecent(trace.leadership, { from: cluster.time, leader, term });
}

const newestLeader = ({ spans }: Trace) =>
  spans
    .map((own) => own[own.length - 1])
    .filter(({ role, status }) => role === 'leader' && status === 'up')
    .sort((a, b) => b.term - a.term)[0];

/** Notes when a leader appends a write, and when a leader commits it. */
export function recordWrites({ writes }: Trace, { at, before, after, flight }: Transition): void {
  if (before?.role !== 'leader' || after === null) return;
  const { index, term, command } = after.log;
  const isAppended = after.role === 'leader' && index > before.log.index;
  if (isAppended && command.type === 'client' && !isReadOperation(command.operation))
    keepRecent(writes, { index, term, appendedAt: at, commit: null });
  // A leader that steps down can learn of commits from its successor, which has already counted them.
  if (after.commitIndex <= before.commitIndex || after.currentTerm !== before.currentTerm) return;
  const packet = flight?.packet;
  const by: ServerId | null = packet?.type === 'AppendEntriesResponse' ? packet.from : null;
  // Entries commit in order, so every write before a committed one is either committed too or lost.
  for (let i = writes.length - 1; i >= 0 && writes[i].commit === null; i--) {
    const write = writes[i];
    if (write.index <= after.commitIndex && entryAt(after.log, write.index)?.term === write.term)
      writes[i] = { ...write, commit: { at, by: write.term === after.currentTerm ? by : null } };
  }
}

/** The writes as they were known at a time. */
export const writesUntil = (writes: readonly WriteRecord[], time: Microseconds): WriteRecord[] =>
  writes
    .filter(({ appendedAt }) => appendedAt <= time)
    .map((write) => (write.commit !== null && write.commit.at > time ? { ...write, commit: null } : write));

/** Whether clients write by themselves at any time in a run. */
export const hasClientLoad = (trace: Trace): boolean =>
  hasAvailability(trace) &&
  (trace.run.config.clients.interval > 0 ||
    actionsOfType(trace.run, 'setClients').some(({ action }) => action.interval > 0));
