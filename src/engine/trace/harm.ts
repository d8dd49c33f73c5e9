/**
 * What a safety violation damaged, and where a frame shows that. The stage, the puzzle board, and comparisons all take
 * their captions and marks from here, so that a picture can't contradict its words.
 */
import { type Entry, entryAt, type Log, type LogIndex, type ServerId, type Term } from '../cluster-model';
import { isSameCommand, isSameLog, type ProofStep, type Violation } from '../invariants/safety-property';
import type { Microseconds } from '../sim';
import { formatOperation, isReadOperation } from '../sim/operation-text';
import type { Frame, ServerView } from './frame-types';

/** A client's request. `text` is its notation, such as x←1. */
export interface RequestName {
  readonly client: number;
  readonly serial: number;
  readonly text: string;
}

/** The leader of `term` doesn't have the entry from `entryTerm` at `index`. */
interface LeaderWithoutEntry {
  readonly leader: ServerId;
  readonly term: Term;
  readonly index: LogIndex;
  readonly entryTerm: Term;
}

/** The facts of each kind of harm. A null `write` stands for an entry that isn't a client's write, such as a no-op. */
export interface HarmFacts {
  /** A leader committed the write, and no server has it anymore. `isByHand` is false for an automatic client's write. */
  lostWrite: { readonly write: RequestName; readonly isByHand: boolean; readonly index: LogIndex; readonly term: Term };
  twoLeaders: { readonly servers: readonly ServerId[]; readonly term: Term };
  /** A leader doesn't have an entry that `holder` committed in an earlier term. */
  missingEntry: LeaderWithoutEntry & { readonly holder: ServerId; readonly write: string | null };
  /** Two entries were applied at one index. `other` is null if the same server applied both, or if that's unknown. */
  differentCommands: {
    readonly index: LogIndex;
    readonly server: ServerId;
    readonly write: string | null;
    readonly term: Term;
    readonly other: ServerId | null;
    readonly otherWrite: string | null;
    readonly otherTerm: Term;
  };
  /** Two logs have an entry with the same index and term, but aren't identical up through it. */
  differentLogs: { readonly servers: readonly ServerId[]; readonly index: LogIndex; readonly term: Term };
  leaderLosesEntries: LeaderWithoutEntry;
  /**
   * No order of the clients' operations explains this answer. `text` is the request's notation, and so is `operation`,
   * except that for a read it's just the key. A null `value`
   * means that the key was empty.
   */
  wrongAnswer: {
    readonly servers: readonly ServerId[];
    readonly text: string;
    readonly operation: string;
    readonly isRead: boolean;
    readonly value: string | null;
  };
  /** `by` started a term that made a working leader step down, while `survivor` stayed the leader of the other run. */
  deposed: { readonly leader: ServerId; readonly by: ServerId; readonly survivor: ServerId };
}

export type RaftHarm = {
  [Type in keyof HarmFacts]: { readonly type: Type; readonly at: Microseconds } & HarmFacts[Type];
}[keyof HarmFacts];

/** Other protocols have their own safety properties, so their harm is just the violation. */
export type RunHarm =
  RaftHarm | { readonly type: 'violation'; readonly at: Microseconds; readonly violation: Violation<string> };

/** @param writeAt names the write in the entry that a step of the proof is about, if the caller needs names */
export function harmOf(
  violation: Violation<string>,
  writeAt: (step: ProofStep) => string | null = () => null,
): RunHarm {
  const { property, at, servers, proof } = violation;
  const steps = proof.filter(({ role }) => role !== 'wiped');
  const last = steps.at(-1);
  if (last === undefined) return { type: 'violation', at, violation };
  const { term, index, entryTerm, operation, value } = last;
  switch (property) {
    case 'electionSafety':
      return { type: 'twoLeaders', at, servers: servers.toSorted(), term };
    case 'leaderCompleteness': {
      const commit = steps.find(({ role }) => role === 'committed');
      const write = commit ? writeAt(commit) : null;
      return { type: 'missingEntry', at, holder: servers[0], leader: servers[1], term, index, entryTerm, write };
    }
    case 'leaderAppendOnly':
      return { type: 'leaderLosesEntries', at, leader: last.server ?? servers[0], term, index, entryTerm };
    case 'stateMachineSafety': {
      const sides = steps.map((step) => ({ server: step.server ?? 0, write: writeAt(step), term: step.entryTerm }));
      // A write says more than a no-op, so it comes first.
      const [one, two = one] = sides[0].write === null ? sides.toReversed() : sides;
      const other = two.server === one.server ? null : two.server;
      const otherWrite = two.write === one.write ? null : two.write;
      return { type: 'differentCommands', at, index, ...one, other, otherWrite, otherTerm: two.term };
    }
    case 'logMatching':
      return { type: 'differentLogs', at, servers: [...new Set(servers)], index, term: entryTerm };
    case 'linearizability': {
      const isRead = operation !== null && isReadOperation(operation);
      const text = operation === null ? '' : formatOperation(operation);
      return { type: 'wrongAnswer', at, servers, text, operation: isRead ? operation.key : text, isRead, value };
    }
    default:
      return { type: 'violation', at, violation };
  }
}

export function holdsEntry(log: Log, { index, term, command }: Entry): boolean {
  const own = entryAt(log, index);
  return own?.term === term && isSameCommand(own.command, command);
}

/** The entries of one log that a later one no longer has, in order. */
export function deletedEntries(before: Log, after: Log): Entry[] {
  const deleted: Entry[] = [];
  for (let entry = before; entry.previous !== null && !holdsEntry(after, entry); entry = entry.previous)
    deleted.push(entry);
  return deleted.reverse();
}

/** Whether an entry's last copy is gone. */
export const isLost = (entry: Entry, servers: readonly { readonly log: Log }[]): boolean =>
  !servers.some(({ log }) => holdsEntry(log, entry));

/** Whether an entry's only remaining copies are on a minority of servers that have crashed or missed a term. */
export function isAbandoned(entry: Entry, servers: readonly ServerView[]): boolean {
  const holders = servers.filter(({ log }) => holdsEntry(log, entry));
  const isOut = ({ status, term }: ServerView) => status === 'crashed' || servers.some((other) => other.term > term);
  return holders.length <= servers.length / 2 && holders.every(isOut);
}

/** What to mark: the servers' entries at `index`, or the servers themselves if `index` is 0. */
export interface HarmPlace {
  readonly servers: readonly ServerId[];
  readonly index: LogIndex;
}

const NOWHERE: HarmPlace = { servers: [], index: 0 };

/** The servers that a sentence about the harm blames. */
export function serversOf(harm: RunHarm): readonly ServerId[] {
  if ('servers' in harm) return harm.servers;
  if ('leader' in harm) return [harm.leader];
  if (harm.type === 'differentCommands') return harm.other === null ? [harm.server] : [harm.server, harm.other];
  return harm.type === 'violation' ? harm.violation.servers : [];
}

/** Of two servers that applied different entries, those whose logs have since had that entry overwritten. */
export function serversThatOverwrote(harm: RunHarm, { servers }: Frame): readonly ServerId[] {
  if (harm.type !== 'differentCommands' || harm.other === null) return [];
  const terms = [harm.term, harm.otherTerm];
  return serversOf(harm).filter((id, i) => {
    const { log, base } = servers[id - 1];
    return base < harm.index && log.index >= harm.index && entryAt(log, harm.index)?.term !== terms[i];
  });
}

/** Where the harm is still visible. It has no servers once the damage is gone, and is null if a frame can't tell. */
export function placeOf(harm: RunHarm, { servers }: Frame): HarmPlace | null {
  const isLeader = (server?: ServerView) => server?.role === 'leader' && server.status !== 'crashed';
  const termAt = (server: ServerView | undefined, index: LogIndex) => server && entryAt(server.log, index)?.term;
  const ids = serversOf(harm);
  const [one, other] = ids.map((id) => servers[id - 1]);
  switch (harm.type) {
    case 'twoLeaders':
      return isLeader(one) && isLeader(other) && one.term === other.term ? { servers: ids, index: 0 } : NOWHERE;
    case 'deposed':
      return isLeader(one) ? NOWHERE : { servers: ids, index: 0 };
    case 'missingEntry':
    case 'leaderLosesEntries': {
      const { term, index, entryTerm } = harm;
      const has = (server?: ServerView) => termAt(server, index) === entryTerm;
      const without = servers.findLast(
        (leader) => isLeader(leader) && leader.term >= term && leader.base < index && !has(leader),
      );
      if (!without) return NOWHERE;
      const holder = [harm.type === 'missingEntry' ? servers[harm.holder - 1] : one, ...servers].find(has);
      if (holder) return { servers: [holder.id, without.id], index };
      // Once every copy is gone, only the leader's empty slot shows the loss.
      return without.log.index < index ? { servers: [without.id], index } : NOWHERE;
    }
    case 'differentLogs': {
      if (!one || !other) return null;
      const [own, theirs] = [one, other].map(({ log }) => entryAt(log, harm.index));
      if (!own || !theirs || own.term !== theirs.term || isSameLog(own, theirs)) return NOWHERE;
      return { servers: ids, index: lastDifference(own, theirs) };
    }
    case 'differentCommands': {
      if (!one || !other) return null;
      const { index } = harm;
      if ([one, other].some(({ status, lastApplied }) => status === 'crashed' || lastApplied < index)) return NOWHERE;
      const [own, theirs] = [one, other].map(({ log }) => entryAt(log, index));
      const logsDiffer = own && theirs ? !holdsEntry(own, theirs) : own !== theirs;
      // A server keeps what it has applied even if its log changes, and then its entry would show something else.
      if (logsDiffer)
        return { servers: ids, index: own?.term === harm.term && theirs?.term === harm.otherTerm ? index : 0 };
      const valuesDiffer = one.lastApplied === other.lastApplied && `${[...one.values]}` !== `${[...other.values]}`;
      return valuesDiffer ? { servers: ids, index: 0 } : NOWHERE;
    }
    default:
      return null;
  }
}

function lastDifference(log: Log, other: Log): LogIndex {
  let entry = log;
  while (entry.previous !== null && holdsEntry(other, entry)) entry = entry.previous;
  return entry.index;
}
