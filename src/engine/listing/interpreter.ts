/** Runs a listing on a copy of one server's variables, and records each line that it reaches. */
import type {
  ClientCommand,
  Entry,
  Log,
  LogIndex,
  Message,
  RaftTimer,
  Role,
  RuleSwitch,
  ServerId,
  Term,
} from '../raft';
import { assert } from '../utils';

/**
 * The variables that the listing names. `nextIndex`, `matchIndex`, and `sentIndex` are indexed by ServerId, and only a
 * leader uses them.
 */
export interface Variables {
  role: Role;
  currentTerm: Term;
  votedFor: ServerId | null;
  log: Log;
  commitIndex: LogIndex;
  lastApplied: LogIndex;
  leaderId: ServerId | null;
  votes: readonly ServerId[];
  nextIndex: readonly LogIndex[];
  matchIndex: readonly LogIndex[];
  sentIndex: readonly LogIndex[];
}

/** The variables after a crash. None has a value until the listing assigns one. */
export const LOST_MEMORY = { nextIndex: [], matchIndex: [], sentIndex: [] } as unknown as Variables;

export type Disk = Readonly<Pick<Variables, 'currentTerm' | 'votedFor' | 'log'>>;

export type ListingEvent =
  | Message
  | ClientCommand
  | { readonly type: 'restart'; readonly disk: Disk }
  | { readonly type: 'electionTimeout' | 'heartbeatTimeout' };

/** What a line does outside the server's variables. */
export type Effect =
  | { readonly type: 'send'; readonly to: ServerId; readonly fields: Partial<Message> }
  | { readonly type: 'reset'; readonly timer: RaftTimer }
  | { readonly type: 'apply'; readonly index: LogIndex }
  | { readonly type: 'answer'; readonly command: ClientCommand; readonly index: LogIndex }
  | { readonly type: 'redirect'; readonly command: ClientCommand; readonly leader: ServerId | null }
  | { readonly type: 'save'; readonly disk: Disk }
  | { readonly type: 'holdMessages' };

/** The temporary variables of the listing. */
interface Locals {
  p: ServerId;
  e: Entry;
  prev: LogIndex;
  entries: readonly Entry[];
  match: LogIndex;
  N: LogIndex;
}

interface Setting {
  readonly me: ServerId;
  readonly peers: readonly ServerId[];
  readonly batchMax: number;
}

/** Everything that a line can see. `m` is the event. */
export interface LineScope<M = ListingEvent> extends Variables, Locals, Setting {
  readonly m: M;
  readonly before: Readonly<Variables>;
  /** What was on the disk, or was being written to it, when the event began. */
  saved: Partial<Disk>;
  readonly effects: Effect[];
}

/** The result of a condition, with the values that decided it, such as "2 > 1". */
export interface Check {
  readonly holds: boolean;
  readonly values: string;
}

/** A line's parts are optional, and they run in this order: `each`, `when`, `act`, `body`, `calls`, `stops`. */
export interface Line<M = ListingEvent> {
  readonly id: string;
  /** The key of the line's text, if a rule switch has replaced the usual one. */
  readonly variant?: string;
  /** Set if the line is one of this implementation's choices, where Raft allows others. */
  readonly isChoice?: true;
  /** The rule switches that skipped, replaced, or added this line. */
  readonly changedBy?: readonly RuleSwitch[];
  /** Whether the event starts this block. Only headings have this. */
  readonly on?: (x: LineScope) => boolean;
  /** Makes the line a loop, and returns the loop variable for each iteration. */
  readonly each?: (x: LineScope<M>) => readonly Partial<Locals>[];
  readonly when?: (x: LineScope<M>) => Check;
  /** Makes `when` the condition of a while loop. */
  readonly repeats?: true;
  readonly act?: (x: LineScope<M>) => unknown;
  /** The values to show for a line without a condition, such as "min(3, 2)". */
  readonly shows?: (x: LineScope<M>) => string;
  readonly body?: readonly Line<M>[];
  /** The ID of the heading whose block this line calls. */
  readonly calls?: string;
  /** Returns from the handler. Only the listing's last block, which follows every event, still runs. */
  readonly stops?: true;
  /** Set if the line is shown in the listing but doesn't run. */
  readonly isOff?: true;
}

/** A line for any kind of event. */
export type AnyLine = Line<never>;

export interface VariableChange {
  readonly name: keyof Variables;
  readonly from: unknown;
  readonly to: unknown;
}

/** One visit to a line. A line in a loop has several. */
export interface ExecutedLine {
  readonly id: string;
  readonly check: Check | null;
  readonly inputs: string | undefined;
  readonly changes: readonly VariableChange[];
  readonly effects: readonly Effect[];
}

export interface Execution {
  readonly lines: readonly ExecutedLine[];
  readonly after: Readonly<Variables>;
  readonly effects: readonly Effect[];
}

/**
 * Runs the listing for one event without modifying `before`. Lines replace lists and logs instead of mutating them, so
 * a shallow copy is enough.
 */
export function execute(listing: readonly AnyLine[], setting: Setting, before: Variables, m: ListingEvent): Execution {
  const scope = {
    ...before,
    ...setting,
    m,
    before,
    saved: m.type === 'restart' ? m.disk : before,
    effects: [] as Effect[],
  } as LineScope;
  const x = scope as LineScope<never>;
  const lines: ExecutedLine[] = [];

  /** Returns whether a line stopped the handler. */
  const run = (line: AnyLine): boolean => !line.isOff && (line.each?.(x) ?? [{}]).some((round) => visit(line, round));

  const visit = (line: AnyLine, round: Partial<Locals>): boolean => {
    for (;;) {
      const old = { ...scope };
      const earlier = scope.effects.length;
      Object.assign(scope, round);
      const check = line.when?.(x) ?? null;
      if (check?.holds !== false) line.act?.(x);
      const effects = scope.effects.slice(earlier);
      lines.push({ id: line.id, check, inputs: line.shows?.(x), changes: changesBetween(old, scope), effects });
      if (check?.holds === false) return false;
      if (line.body?.some(run)) return true;
      for (const called of listing) if (called.id === line.calls) run(called);
      if (!line.repeats) return line.stops === true;
      assert(changesBetween(old, scope).length > 0, 'a loop that changes nothing never ends');
    }
  };

  listing.slice(0, -1).some((heading) => heading.on?.(scope) && run(heading));
  run(listing[listing.length - 1]);
  return { lines, after: scope, effects: scope.effects };
}

const VARIABLES: readonly (keyof Variables)[] = [
  'role',
  'currentTerm',
  'votedFor',
  'log',
  'commitIndex',
  'lastApplied',
  'leaderId',
  'votes',
  'nextIndex',
  'matchIndex',
  'sentIndex',
];

function changesBetween(old: Variables, now: Variables): VariableChange[] {
  return VARIABLES.filter((name) => old[name] !== now[name]).map((name) => ({ name, from: old[name], to: now[name] }));
}

/** All lines in reading order, each with its depth of indentation. */
export function flatten(lines: readonly AnyLine[], depth = 0): { line: AnyLine; depth: number }[] {
  return lines.flatMap((line) => [{ line, depth }, ...flatten(line.body ?? [], depth + 1)]);
}
