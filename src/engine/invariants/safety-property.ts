/** The types and helpers that the checks of the safety properties share. */
import type { Command, Entry, LogIndex, Operation, ServerId, Term } from '../cluster-model';
import type { Microseconds, SimulatedCluster, Transition, TransitionNumber } from '../sim';
import type { SAFETY_PROPERTY_IDS } from './property-ids';
import type { RegisterValue } from './register-value-constraints';

export type PropertyId = (typeof SAFETY_PROPERTY_IDS)[number];

/** A violated safety property of any protocol. Raft's properties are in SAFETY_PROPERTY_IDS. */
export interface Violation<Property extends string = PropertyId> {
  readonly property: Property;
  readonly at: Microseconds;
  /** The transition that violated it. */
  readonly seq: TransitionNumber;
  /**
   * The servers involved, such as two leaders of the same term. It can be empty, as for Raft's linearizability check.
   */
  readonly servers: readonly ServerId[];
  /** Describes the violation. It isn't translated, and the built-in checks write it in English. */
  readonly text: string;
  /** The transitions that explain the violation, in order of time. */
  readonly proof: readonly ProofStep[];
}

/** The part that a transition plays in a proof. */
export type ProofStepRole =
  /** The server voted for `other`. */
  | 'voted'
  /** The server lost its disk. This appears only in runs where every server followed every rule. */
  | 'wiped'
  /** The server was elected leader. */
  | 'elected'
  /** The server was the leader, adopted this newer term, and didn't step down. */
  | 'ledOn'
  /** The server was elected without the entry at `index` from `entryTerm`, which was committed before or afterward. */
  | 'electedWithout'
  /** The server committed the entry as the leader. A term of 0 means that the entry was committed before the run. */
  | 'committed'
  /** The server changed or removed an entry of its own log while it was leader. */
  | 'overwrote'
  /** The entry entered the server's log. */
  | 'appended'
  /** An entry with the same index and term entered the server's log, but its command or the log before it differs. */
  | 'appendedOther'
  | 'applied'
  /** The server applied a different command at the same index. */
  | 'appliedOther'
  /** The server decided on `value`, in a protocol other than Raft. */
  | 'decided'
  /** This server completed a majority that accepted `value` under the same ballot number. */
  | 'chosen'
  /** The server became the leader although it's missing a value that was decided. */
  | 'ledWithout'
  /** The client started the operation whose answer is impossible. */
  | 'asked'
  /** The client got the impossible answer `value`. */
  | 'answered'
  /** The client got the answer `value` to an operation that contradicts the impossible answer. */
  | 'answeredBefore';

export interface ProofStep {
  readonly role: ProofStepRole;
  readonly at: Microseconds;
  readonly seq: TransitionNumber;
  readonly server: ServerId | null;
  readonly client: number | null;
  /** The server's term, or 0 if no term applies to this step. */
  readonly term: Term;
  readonly other: ServerId | null;
  readonly index: LogIndex;
  readonly entryTerm: Term;
  readonly operation: Operation | null;
  readonly value: RegisterValue;
}

/** How much has been checked since the start of the run. */
export interface SafetyCheckCounts {
  readonly elections: number;
  readonly leaders: number;
  /** Entries that leaders appended to their own logs. */
  readonly leaderEntries: number;
  /** Entries that servers appended, counted for each server. */
  readonly entries: number;
  readonly commits: number;
  readonly applied: number;
  readonly operations: number;
  readonly answers: number;
}

/** What the checks have left out, and where a violation could therefore have gone unnoticed. */
export interface SafetyCheckGaps {
  /** The properties that a recording has too little data to check. */
  readonly unproven: readonly string[];
  readonly localReads: number;
  /** The keys whose operations had too many possible orders to check them all. */
  readonly abandonedKeys: readonly string[];
}

/** The server at which a check saw an entry, and when. */
export interface Sighting {
  readonly server: ServerId;
  /** The server's term at that time. */
  readonly term: Term;
  readonly at: Microseconds;
  readonly seq: TransitionNumber;
}

/** Checks one property after each transition, and stores whatever history it needs. */
export interface SafetyPropertyCheck {
  check(transition: Transition, cluster: SimulatedCluster): Violation | null;
  /** Returns an independent copy, which is cheap to make. */
  clone(): SafetyPropertyCheck;
}

/** Creates a step of a proof. Omit the fields that don't apply. */
export function createProofStep(
  role: ProofStepRole,
  { at, seq }: Pick<Transition, 'at' | 'seq'>,
  facts: Partial<ProofStep>,
): ProofStep {
  // Copying field by field is much faster than spreading, and the board's search creates a step for every vote.
  const { server = null, client = null, term = 0, other = null, index = 0, entryTerm = 0 } = facts;
  const { operation = null, value = null } = facts;
  return { server, client, term, other, index, entryTerm, operation, value, role, at, seq };
}

/** @param proof the proof's steps, in any order */
export function createViolation(
  property: PropertyId,
  transition: Transition,
  servers: readonly ServerId[],
  text: string,
  proof: readonly ProofStep[],
): Violation {
  const { at, seq } = transition;
  return { property, at, seq, servers, text, proof: [...proof].sort((a, b) => a.seq - b.seq) };
}

export function isSameCommand(a: Command, b: Command): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/** Whether two commands are equal. An unknown command matches any other. */
export function isSameAsKnown(a: Command, b: Command): boolean {
  return isUnknown(a) || isUnknown(b) || isSameCommand(a, b);
}

const isUnknown = (command: Command): boolean => command.type === 'opaque' && command.text === '';

/** Whether two entries and all entries before them are equal. Equal logs are usually the same object. */
export function isSameLog(a: Entry, b: Entry): boolean {
  let one: Entry | null = a;
  let other: Entry | null = b;
  while (one !== other) {
    if (one === null || other === null || one.index !== other.index) return false;
    // A recording may lack early entries or their terms. Unknown values contradict nothing.
    const known = one.term > 0 && other.term > 0;
    if (known && one.term !== other.term) return false;
    if ((one.previous === null || other.previous === null) && one.index > 0) return true;
    if (known && !isSameAsKnown(one.command, other.command)) return false;
    one = one.previous;
    other = other.previous;
  }
  return true;
}

/**
 * A bounded list of recent items. It's immutable, so keeping an old version is free. When the `young` block fills up,
 * it replaces the `old` block.
 */
export interface RecentItems<T> {
  readonly young: RecentItem<T> | null;
  readonly count: number;
  readonly old: RecentItem<T> | null;
}

interface RecentItem<T> {
  readonly item: T;
  readonly before: RecentItem<T> | null;
}

export const NO_RECENT_ITEMS: RecentItems<never> = { young: null, count: 0, old: null };

/** Adds an item. The list always keeps the last `most` items, and never holds more than twice that many. */
export function addRecentItem<T>({ young, count, old }: RecentItems<T>, item: T, most: number): RecentItems<T> {
  if (count < most) return { young: { item, before: young }, count: count + 1, old };
  return { young: { item, before: null }, count: 1, old: young };
}

/** The newest item that satisfies the predicate, or null. */
export function findRecentItem<T>({ young, old }: RecentItems<T>, passes: (item: T) => boolean): T | null {
  for (const list of [young, old]) {
    for (let node = list; node !== null; node = node.before) if (passes(node.item)) return node.item;
  }
  return null;
}
