/** What happened before a run began, as far as its first state says so. Every check starts from it. */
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

/** Where a proof places it. */
export const BEFORE_THE_RUN = { at: 0, seq: 0 } as const;

/** Of each server; the one that has committed most comes first. */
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
