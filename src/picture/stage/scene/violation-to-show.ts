/** Chooses the safety violation that a picture marks, and finds the servers and the entry that show it. */
import { type Entry, entryAt, type Log, type LogIndex, type ServerId, type Term } from '../../../engine/cluster-model';
import { isSameCommand, isSameLog, type Violation } from '../../../engine/invariants/safety-property';
import type { Microseconds } from '../../../engine/sim';
import { EVENT_HIGHLIGHT_DURATION, type Frame } from '../../../engine/trace/frame-types';

/** Where a safety property was violated. */
export interface ViolationLocation {
  readonly property: string;
  readonly servers: readonly ServerId[];
  /** The index of the entry that the servers disagree about, or 0 if their logs show no such entry. */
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
    const shown = serversThatShow(violation, index, frame);
    const servers = shown?.length ? shown : age === 0 || (isRecent && shown === null) ? involved : [];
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
      if (!without) return [];
      const holder = [one, ...servers].find((server) => server && entryAt(server.log, index)?.term === entryTerm);
      // Once every copy is gone, only the leader's empty slot shows the loss.
      return holder ? [holder.id, without.id] : without.log.index < index ? [without.id] : [];
    }
    case 'logMatching':
      return one === other ? null : own && theirs && own.term === theirs.term && !isSameLog(own, theirs) ? ids : [];
    case 'stateMachineSafety': {
      if (!other || one === other) return null;
      const haveApplied = [one, other].every(({ status, lastApplied }) => status !== 'crashed' && lastApplied >= index);
      const valuesDiffer = one.lastApplied === other.lastApplied && `${[...one.values]}` !== `${[...other.values]}`;
      return haveApplied && (entriesDiffer(own, theirs) || valuesDiffer) ? ids : [];
    }
    default:
      return null;
  }
}

/** The last index up to `index` at which two logs differ, or 0. A single log has nothing to be compared with. */
function indexToCompare(logs: readonly Log[], index: LogIndex): LogIndex {
  if (logs.length !== 2) return index;
  for (let at = index; at > 0; at--) if (entriesDiffer(entryAt(logs[0], at), entryAt(logs[1], at))) return at;
  return 0;
}

const entriesDiffer = (a: Entry | null, b: Entry | null): boolean =>
  a && b ? a.term !== b.term || !isSameCommand(a.command, b.command) : a !== b;

function locationOf(
  { property }: Violation<string>,
  involved: readonly ServerId[],
  index: LogIndex,
  { servers }: Frame,
): ViolationLocation {
  const leaders = involved.map((id) => servers[id - 1]).filter(({ role }) => role === 'leader');
  if (leaders.length < 2 || leaders[0].term !== leaders[1].term)
    return {
      property,
      servers: involved,
      index: indexToCompare(
        involved.map((id) => servers[id - 1].log),
        index,
      ),
      election: null,
    };
  const voters = servers.flatMap(({ id }) => (leaders.every(({ votes }) => votes?.[id - 1] === 'granted') ? id : []));
  return { property, servers: leaders.map(({ id }) => id), index: 0, election: { term: leaders[0].term, voters } };
}
