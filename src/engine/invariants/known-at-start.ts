/** Infers what happened before a run began from its initial state. The safety checks start from this knowledge. */
import type { Log, LogIndex, ServerId, Term } from '../cluster-model';
import type { SimulatedCluster } from '../sim';

export interface KnownAtStart {
  readonly server: ServerId;
  readonly term: Term;
  readonly log: Log;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  readonly hasLed: boolean;
}

/** The time and sequence number that a proof uses for anything that happened before the run. */
export const BEFORE_THE_RUN = { at: 0, seq: 0 } as const;

/** What's known about each server, sorted by commitIndex from highest to lowest. */
export function knownAtStart(start?: SimulatedCluster): KnownAtStart[] {
  const known = (start?.hosts ?? []).map(({ id, status, server }) => {
    const { committed = 0, leader = false } = (status === 'crashed' && start?.given?.[id - 1]) || {};
    return {
      server: id,
      term: server.currentTerm,
      log: server.log,
      commitIndex: server.commitIndex + committed,
      lastApplied: server.lastApplied + committed,
      hasLed: leader || server.role === 'leader',
    };
  });
  return known.sort((a, b) => b.commitIndex - a.commitIndex);
}
