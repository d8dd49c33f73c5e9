/** Chooses the safety violation that a picture marks, and finds the servers and the entry that show it. */
import { entryAt, type LogIndex, type ServerId, type Term } from '../../../engine/cluster-model';
import { isSameCommand, isSameLog, type Violation } from '../../../engine/invariants/safety-property';
import type { Microseconds } from '../../../engine/sim';
import { EVENT_HIGHLIGHT_DURATION, type Frame } from '../../../engine/trace/frame-types';

/** Where a safety property was violated. */
export interface ViolationLocation {
  readonly property: string;
  readonly servers: readonly ServerId[];
  /** The index of the entry that the servers disagree about, or 0 if the violation isn't about an entry. */
  readonly index: LogIndex;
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
    const involved = violation.servers.filter((id) => id <= frame.servers.length);
    const index = Math.max(0, ...violation.proof.map((step) => step.index));
    const servers = (age === 0 ? involved : serversThatShow(violation, index, frame)) ?? (isRecent ? involved : []);
    if (servers.length > 0) return locationOf(violation, [...new Set(servers)].sort(), index, frame);
  }
  return null;
}

/** The servers on which the damage is still visible, or null if a frame can't tell. */
function serversThatShow(
  { property, servers: ids, proof }: Violation<string>,
  index: LogIndex,
  { servers }: Frame,
): readonly ServerId[] | null {
  const { term = 0, entryTerm = 0 } = proof.findLast(({ role }) => role !== 'wiped') ?? {};
  const leaders = servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed');
  const [one, other] = ids.map((id) => servers[id - 1]);
  const [own, theirs] = [one, other].map((server) => (server ? entryAt(server.log, index) : null));
  switch (property) {
    case 'electionSafety':
      return leaders.includes(one) && leaders.includes(other) && one.term === other.term ? ids : [];
    case 'leaderCompleteness':
    case 'leaderAppendOnly': {
      const without = leaders.findLast(
        (leader) => leader.term >= term && leader.base < index && entryAt(leader.log, index)?.term !== entryTerm,
      );
      return without ? [ids[0], without.id] : [];
    }
    case 'logMatching':
      return one === other ? null : own && theirs && own.term === theirs.term && !isSameLog(own, theirs) ? ids : [];
    case 'stateMachineSafety': {
      if (!other || one === other) return null;
      const haveApplied = [one, other].every(({ status, lastApplied }) => status !== 'crashed' && lastApplied >= index);
      const logsDiffer = own?.term !== theirs?.term || (own && theirs && !isSameCommand(own.command, theirs.command));
      const valuesDiffer = one.lastApplied === other.lastApplied && `${[...one.values]}` !== `${[...other.values]}`;
      return haveApplied && (logsDiffer || valuesDiffer) ? ids : [];
    }
    default:
      return null;
  }
}

function locationOf(
  { property }: Violation<string>,
  involved: readonly ServerId[],
  index: LogIndex,
  { servers }: Frame,
): ViolationLocation {
  const leaders = involved.map((id) => servers[id - 1]).filter(({ role }) => role === 'leader');
  if (leaders.length < 2 || leaders[0].term !== leaders[1].term)
    return { property, servers: involved, index, election: null };
  const voters = servers.flatMap(({ id }) => (leaders.every(({ votes }) => votes?.[id - 1] === 'granted') ? id : []));
  return { property, servers: leaders.map(({ id }) => id), index: 0, election: { term: leaders[0].term, voters } };
}
