/** Breakpoints: conditions, as data, on which playback pauses. */
import type { LogIndex, Role, ServerId, Term } from '../cluster-model';
import {
  type AnyProtocolTypes,
  type AnyServerSummary,
  type AnyTransition,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
  type TransitionNumber,
} from '../sim';
import { BREAKPOINT_FIELDS } from './breakpoint-fields';
import {
  becameLeader,
  commitIndexAdvance,
  reachedQuorumDecision,
  truncatedEntriesOf,
} from './explain/detect-server-changes';
import type { ProtocolKit } from './protocol-kit';
import { rolePeriodAt } from './record-key-moments';
import { transitionsBetween } from './trace-operations';
import type { Trace } from './trace-types';

export const BREAKPOINT_ROLES = ['follower', 'precandidate', 'candidate', 'leader'] as const satisfies readonly Role[];
export const BREAKPOINT_MESSAGE_FATES = ['sent', 'received', 'dropped'] as const;
export const BREAKPOINT_OUTCOMES = ['any', 'ok', 'fail', 'unknown'] as const;
export const BREAKPOINT_COMPARISONS = ['equal', 'above', 'atLeast', 'below', 'atMost'] as const;
type Comparison = (typeof BREAKPOINT_COMPARISONS)[number];

/** A condition to pause on. `server` and `client` count from 1, and 0 means any. */
export type Breakpoint =
  /** A server became leader. */
  | { readonly type: 'leader' }
  /** A leader committed entries, or a proposer or coordinator reached a decision. */
  | { readonly type: 'commit' }
  /** A log lost entries. */
  | { readonly type: 'truncation' }
  /** A safety property was violated. The invariant monitor detects this. */
  | { readonly type: 'violation' }
  /** A server started a term greater than this one. */
  | { readonly type: 'termAbove'; readonly term: Term }
  | { readonly type: 'role'; readonly server: ServerId; readonly role: (typeof BREAKPOINT_ROLES)[number] }
  /** The comparison became true for the server. */
  | {
      readonly type: 'number';
      readonly server: ServerId;
      readonly what: (typeof BREAKPOINT_FIELDS)[number];
      readonly comparison: Comparison;
      readonly value: number;
    }
  /** The server sent or received the message. With `dropped`, it was lost on the way to or from the server. */
  | {
      readonly type: 'message';
      readonly server: ServerId;
      readonly fate: (typeof BREAKPOINT_MESSAGE_FATES)[number];
      /** The message's type, or `any`. */
      readonly message: string;
    }
  /** A client got an answer or gave up. */
  | { readonly type: 'client'; readonly client: number; readonly outcome: (typeof BREAKPOINT_OUTCOMES)[number] };

/** The facts needed to describe a hit. A field is 0 or null if it doesn't apply. */
export interface BreakpointHitDetails {
  readonly server: ServerId;
  readonly client: number;
  readonly term: Term;
  /** The committed entry, the first lost entry, or the number that the breakpoint compares. */
  readonly index: LogIndex;
  readonly role: Role | null;
  readonly message: string | null;
  readonly from: ServerId;
  readonly to: ServerId;
}

export interface BreakpointHit {
  readonly at: Microseconds;
  readonly seq: TransitionNumber;
  readonly rule: Breakpoint;
  readonly facts: BreakpointHitDetails;
}

export const MAX_BREAKPOINTS = 12;
export const MAX_BREAKPOINT_VALUE = 1_000_000;

const NOTHING: BreakpointHitDetails = {
  server: 0,
  client: 0,
  term: 0,
  index: 0,
  role: null,
  message: null,
  from: 0,
  to: 0,
};

/**
 * Whether a breakpoint applies to a protocol. Breakpoints survive a change of protocol; those that do not apply are
 * inactive.
 */
export function breakpointAppliesTo(rule: Breakpoint, { roles, numbers, messages }: ProtocolKit): boolean {
  switch (rule.type) {
    case 'leader':
      return roles.includes('leader');
    case 'role':
      return roles.includes(rule.role);
    case 'truncation':
      return numbers.includes('logLength');
    case 'termAbove':
      return numbers.includes('term');
    case 'number':
      return numbers.includes(rule.what);
    case 'message':
      return rule.message === 'any' || messages.includes(rule.message);
    default:
      return true;
  }
}

/** Whether a `termAbove` breakpoint has been passed. Only the first server to exceed the term triggers it. */
export function isBreakpointPassed(rule: Breakpoint, trace: Trace, time: Microseconds): boolean {
  return rule.type === 'termAbove' && trace.spans.some((spans) => (rolePeriodAt(spans, time)?.term ?? 0) > rule.term);
}

/** The first breakpoint hit with after < at <= upTo, or null. It ignores `violation` breakpoints. */
export function firstBreakpointHit(
  trace: Trace,
  rules: readonly Breakpoint[],
  after: Microseconds,
  upTo: Microseconds,
): BreakpointHit | null {
  const open = rules.filter(
    (rule) =>
      rule.type !== 'violation' && breakpointAppliesTo(rule, trace.kit) && !isBreakpointPassed(rule, trace, after),
  );
  if (open.length === 0) return null;
  for (const transition of transitionsBetween(trace, after, upTo)) {
    for (const rule of open) {
      const facts = matchBreakpoint(rule, transition);
      if (facts !== null) return { at: transition.at, seq: transition.seq, rule, facts };
    }
  }
  return null;
}

/** The details of the hit if the transition matches the breakpoint, or null if it doesn't. */
export function matchBreakpoint(rule: Breakpoint, transition: AnyTransition): BreakpointHitDetails | null {
  switch (rule.type) {
    case 'leader':
      return becameLeader(transition) ? ofServer(transition) : null;
    case 'commit': {
      if (reachedQuorumDecision(transition)) return ofServer(transition);
      const change = transition.after?.role === 'leader' ? commitIndexAdvance(transition) : null;
      return change === null ? null : { ...ofServer(transition), index: change.to };
    }
    case 'truncation': {
      const change = truncatedEntriesOf(transition);
      return change === null ? null : { ...ofServer(transition), index: change.kept + 1 };
    }
    case 'violation':
      return null;
    case 'termAbove':
      return beginsTermAbove(transition, rule.term) ? ofServer(transition) : null;
    case 'role':
      return changesRole(rule, transition) ? ofServer(transition) : null;
    case 'number':
      return numberFacts(rule, transition);
    case 'message':
      return messageFacts(rule, transition);
    case 'client':
      return clientFacts(rule, transition);
  }
}

function ofServer({ server, after }: AnyTransition): BreakpointHitDetails {
  return { ...NOTHING, server: server ?? 0, term: after?.currentTerm ?? 0, role: after?.role ?? null };
}

/** Whether the server started a term above this one itself, instead of adopting it from a message. */
function beginsTermAbove({ before, after, flight }: AnyTransition, term: Term): boolean {
  if (before === null || after === null || before.currentTerm > term || after.currentTerm <= term) return false;
  const heard = flight === null ? 0 : termOf(flight);
  return heard < after.currentTerm;
}

/** The term of a message, or 0 if it has none. */
const termOf = ({ packet }: Flight<AnyProtocolTypes>): Term => (packet as { readonly term?: Term }).term ?? 0;

const isMeant = (wanted: number, one: number | null): boolean => one !== null && (wanted === 0 || wanted === one);

type RuleOf<Type extends Breakpoint['type']> = Extract<Breakpoint, { readonly type: Type }>;

function changesRole(rule: RuleOf<'role'>, { server, before, after }: AnyTransition): boolean {
  if (!isMeant(rule.server, server) || before === null || after === null) return false;
  const roleOf = ({ role, isElect }: AnyServerSummary): Role => (isElect ? 'candidate' : role);
  return roleOf(before) !== rule.role && roleOf(after) === rule.role;
}

function numberFacts(rule: RuleOf<'number'>, transition: AnyTransition): BreakpointHitDetails | null {
  const { server, before, after } = transition;
  if (!isMeant(rule.server, server) || before === null || after === null) return null;
  const numberOf = ({ currentTerm, commitIndex, log }: NonNullable<typeof after>): number => {
    if (rule.what === 'logLength') return log?.index ?? 0;
    return rule.what === 'term' ? currentTerm : (commitIndex ?? 0);
  };
  const is = numberOf(after);
  if (compare(numberOf(before), rule) || !compare(is, rule)) return null;
  return { ...ofServer(transition), index: is };
}

function compare(number: number, { comparison, value }: RuleOf<'number'>): boolean {
  switch (comparison) {
    case 'equal':
      return number === value;
    case 'above':
      return number > value;
    case 'atLeast':
      return number >= value;
    case 'below':
      return number < value;
    case 'atMost':
      return number <= value;
  }
}

function messageFacts(rule: RuleOf<'message'>, { kind, flight, events }: AnyTransition): BreakpointHitDetails | null {
  const fits = ({ packet }: Flight<AnyProtocolTypes>): boolean =>
    isServerToServerPacket(packet) && (rule.message === 'any' || rule.message === packet.type);
  const found =
    rule.fate === 'received'
      ? kind === 'deliver' && flight !== null && fits(flight) && isMeant(rule.server, flight.packet.to)
        ? flight
        : undefined
      : events
          .filter((event) => event.type === (rule.fate === 'sent' ? 'send' : 'lose'))
          .map((event) => (event as { readonly flight: Flight<AnyProtocolTypes> }).flight)
          .find(
            (one) =>
              fits(one) &&
              (isMeant(rule.server, one.packet.from) ||
                (rule.fate === 'dropped' && isMeant(rule.server, one.packet.to))),
          );
  if (found === undefined || !isServerToServerPacket(found.packet)) return null;
  const { type, from, to } = found.packet;
  const server = rule.fate === 'received' ? to : from;
  return { ...NOTHING, server, term: termOf(found), message: type, from, to };
}

function clientFacts(rule: RuleOf<'client'>, { events }: AnyTransition): BreakpointHitDetails | null {
  for (const event of events) {
    if (event.type !== 'return' || !isMeant(rule.client, event.client)) continue;
    if (rule.outcome === 'any' || rule.outcome === event.status) return { ...NOTHING, client: event.client };
  }
  return null;
}

/** The valid breakpoints of a saved list, at most `MAX_BREAKPOINTS`. Never throws. */
export function parseBreakpoints(kept: unknown): readonly Breakpoint[] {
  if (!Array.isArray(kept)) return [];
  const rules = kept.slice(0, MAX_BREAKPOINTS).map(decodeStop);
  return rules.filter((rule) => rule !== null);
}

function decodeStop(kept: unknown): Breakpoint | null {
  if (typeof kept !== 'object' || kept === null) return null;
  const fields = kept as Readonly<Record<string, unknown>>;
  const one = <Value extends string>(name: string, values: readonly Value[]): Value | null =>
    values.find((value) => value === fields[name]) ?? null;
  const whole = (name: string, most: number): number | null => {
    const value = fields[name];
    return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= most ? value : null;
  };
  const type = one('type', STOP_TYPES);
  const server = whole('server', 9);
  switch (type) {
    case null:
      return null;
    case 'leader':
    case 'commit':
    case 'truncation':
    case 'violation':
      return { type };
    case 'termAbove': {
      const term = whole('term', MAX_BREAKPOINT_VALUE);
      return term === null ? null : { type, term };
    }
    case 'role': {
      const role = one('role', BREAKPOINT_ROLES);
      return server === null || role === null ? null : { type, server, role };
    }
    case 'number': {
      const what = one('what', BREAKPOINT_FIELDS);
      const comparison = one('comparison', BREAKPOINT_COMPARISONS);
      const value = whole('value', MAX_BREAKPOINT_VALUE);
      if (server === null || what === null || comparison === null || value === null) return null;
      return { type, server, what, comparison, value };
    }
    case 'message': {
      const fate = one('fate', BREAKPOINT_MESSAGE_FATES);
      const message = typeof fields.message === 'string' && /^\w{1,40}$/.test(fields.message) ? fields.message : null;
      return server === null || fate === null || message === null ? null : { type, server, fate, message };
    }
    case 'client': {
      const client = whole('client', 9);
      const outcome = one('outcome', BREAKPOINT_OUTCOMES);
      return client === null || outcome === null ? null : { type, client, outcome };
    }
  }
}

const STOP_TYPES: readonly Breakpoint['type'][] = [
  'leader',
  'commit',
  'truncation',
  'violation',
  'termAbove',
  'role',
  'number',
  'message',
  'client',
];
