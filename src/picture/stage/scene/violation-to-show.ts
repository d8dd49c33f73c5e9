/** Chooses the safety violation that a picture marks. */
import { entryAt, type ServerId, type Term } from '../../../engine/cluster-model';
import type { Violation } from '../../../engine/invariants/safety-property';
import type { Microseconds } from '../../../engine/sim';
import { EVENT_HIGHLIGHT_DURATION, type Frame } from '../../../engine/trace/frame-types';
import { type HarmPlace, harmOf, holdsEntry, placeOf } from '../../../engine/trace/harm';

/** Where a safety property was violated. */
export interface ViolationLocation extends HarmPlace {
  readonly property: string;
  /** If two leaders were elected in the same term, that term and the voters that are in both majorities. */
  readonly election: { readonly term: Term; readonly voters: readonly ServerId[] } | null;
}

/**
 * Locates the first of these violations that the frame shows.
 *
 * @param since an earlier violation is marked only if it has just happened
 */
export function violationToShow(
  violations: readonly Violation<string>[],
  frame: Frame,
  since: Microseconds,
): ViolationLocation | null {
  for (const violation of violations) {
    const age = frame.time - violation.at;
    const isRecent = age <= EVENT_HIGHLIGHT_DURATION;
    if (age < 0 || !(isRecent || violation.at > since)) continue;
    const place = placeOf(harmOf(violation), frame);
    if (place?.servers.length) return locationOf(violation, place, frame);
    const involved = violation.servers.filter((id) => id <= frame.servers.length);
    if (involved.length > 0 && (age === 0 || (isRecent && place === null))) {
      const last = Math.max(0, ...violation.proof.map((step) => step.index));
      const [one, other] = involved.map((id) => entryAt(frame.servers[id - 1].log, last));
      const index = one && other && holdsEntry(one, other) ? 0 : last;
      return locationOf(violation, { servers: involved, index }, frame);
    }
  }
  return null;
}

function locationOf({ property }: Violation<string>, place: HarmPlace, { servers }: Frame): ViolationLocation {
  const involved = [...new Set(place.servers)].sort();
  const leaders = involved.map((id) => servers[id - 1]).filter(({ role }) => role === 'leader');
  if (leaders.length < 2 || leaders[0].term !== leaders[1].term)
    return { property, servers: involved, index: place.index, election: null };
  const voters = servers.flatMap(({ id }) => (leaders.every(({ votes }) => votes?.[id - 1] === 'granted') ? id : []));
  return { property, servers: leaders.map(({ id }) => id), index: 0, election: { term: leaders[0].term, voters } };
}
