/** Servers that were removed from the cluster. */
import { type EvidenceLines, type LogFilePosition, logFilePositionOf, toEvidenceLines } from '../report/evidence-lines';
import type { LoggedEvent } from './logged-event';

export interface MemberRemoval extends LogFilePosition {
  readonly server: string;
  readonly isAddedAgain: boolean;
  readonly proof: EvidenceLines;
}

/** A starting server logs old removals again, within this time. */
const STARTUP_REPLAY_MS = 5000;

/** The latest removal of each server. */
export function findMemberRemovals(all: readonly LoggedEvent[], nameOf: (server: string) => string): MemberRemoval[] {
  const removals = new Map<string, MemberRemoval>();
  const starts = new Map<string, number>();
  /** Only on one clock is an addition known to follow the removal. */
  const witnesses = new Set<string>();
  for (const one of all) {
    const { kind, server, log, at, clock } = one;
    if (kind === 'removed') witnesses.add(`${server} ${clock}`);
    const known = removals.get(server);
    if (kind === 'began' && at !== null) starts.set(log, at);
    else if (kind === 'added' && known?.isAddedAgain === false && witnesses.has(`${server} ${clock}`))
      removals.set(server, { ...known, isAddedAgain: true, proof: toEvidenceLines(known, one) });
    else if (kind === 'removed' && known?.isAddedAgain !== false) {
      const isReplayed = at !== null && at - (starts.get(log) ?? Number.NEGATIVE_INFINITY) <= STARTUP_REPLAY_MS;
      const removal = {
        ...logFilePositionOf(one),
        server: nameOf(server),
        isAddedAgain: false,
        proof: toEvidenceLines(one),
      };
      if (!isReplayed) removals.set(server, removal);
    }
  }
  return [...removals.values()];
}
