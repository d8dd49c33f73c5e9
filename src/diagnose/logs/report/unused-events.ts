/** Finds what was recognized but isn't in the report, whichever step of the analysis dropped it. */
import { CLOCK_SKEW_TOLERANCE_MS, isStepDown, type LoggedEvent } from '../analysis/logged-event';
import { isOfProcess } from '../analysis/split-raft-groups';
import type { RaftGroupReport } from './group-report';

/**
 * The events outside every reported group, those that end a leadership that the report doesn't list, those from a
 * later term than any that the report mentions, and a final line in which a follower loses a leader that may still
 * be in office.
 */
export function unusedEvents(all: readonly LoggedEvent[], groups: readonly RaftGroupReport[]): LoggedEvent[] {
  const used = new Set<number>();
  for (const { program, happenings, leaderships, failed, searches, call } of groups) {
    const events = program === 'trace' ? [] : happenings.flat();
    const proofs = [...leaderships, ...failed].flatMap(({ proof }) => proof);
    const cited = new Set(proofs.map(({ file, line }) => `${file} ${line}`));
    const isCited = ({ file, line }: LoggedEvent) => cited.has(`${file} ${line}`);
    const endsListed = ({ server, at }: LoggedEvent) =>
      leaderships.some(
        (one) => one.server === call(server) && Math.abs((one.until ?? 0) - (at ?? 0)) <= CLOCK_SKEW_TOLERANCE_MS,
      );
    const mentioned = [...leaderships, ...failed, ...events.filter(isCited)];
    // A series of failed elections (`searches`) can span any number of terms.
    const lastTerm = mentioned.reduce(
      (last, { term }) => Math.max(last, term ?? 0),
      searches.length > 0 ? Infinity : 0,
    );
    const last = leaderships.at(-1)?.end === 'open' ? events.findLast((event) => !isOfProcess(event)) : undefined;
    for (const event of events) {
      if (event === last && event.kind === 'lostLeader' && !isCited(event)) continue;
      if (isCited(event) || (isStepDown(event) ? endsListed(event) : (event.term ?? 0) <= lastTerm))
        used.add(event.place);
    }
  }
  return all.filter((event) => !used.has(event.place) && !isOfProcess(event));
}
