/** Finds what was recognized but isn't in the report, whichever step of the analysis dropped it. */
import { CLOCK_SKEW_TOLERANCE_MS, type LoggedEvent } from '../analysis/logged-event';
import { isOfProcess } from '../analysis/split-raft-groups';
import type { RaftGroupReport } from './group-report';

/** The events outside every reported group, and those that end a leadership that the report doesn't list. */
export function unusedEvents(all: readonly LoggedEvent[], groups: readonly RaftGroupReport[]): LoggedEvent[] {
  const used = new Set<number>();
  for (const { program, happenings, leaderships, call } of groups) {
    const isListed = ({ server, file, line, at }: LoggedEvent) =>
      leaderships.some(
        (one) =>
          (one.server === call(server) && Math.abs((one.until ?? 0) - (at ?? 0)) <= CLOCK_SKEW_TOLERANCE_MS) ||
          one.proof.some((cited) => cited.line === line && cited.file === file),
      );
    for (const event of program === 'trace' ? [] : happenings.flat())
      if ((event.kind !== 'lostQuorum' && event.kind !== 'resigned') || isListed(event)) used.add(event.place);
  }
  return all.filter((event) => !used.has(event.place) && !isOfProcess(event));
}
