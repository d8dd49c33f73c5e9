/** The topic of a transition: its most important rule, or an event outside the protocol. */
import { type Command, entryAt, type ServerId } from '../../cluster-model';
import type { RuleId } from '../../raft';
import { type ActionType, type Microseconds, moveAt, type Transition } from '../../sim';
import { transitionsBetween } from '../trace-operations';
import type { RaftTrace } from '../trace-types';
import {
  appendedIndexRange,
  becameLeader,
  clientRequestUpdate,
  commitIndexAdvance,
  hasNewSnapshot,
  startedElection,
  truncatedEntriesOf,
} from './detect-server-changes';
import { isManualRequest } from './protocol-rounds';
import {
  EXPLANATION_TOPIC_PRIORITY,
  type ExplanationTopic,
  type RecordingExplanationTopic,
  TOPIC_HOLD_DURATIONS,
} from './topic-priorities';

export type { ExplanationTopic } from './topic-priorities';

export function explanationTopicOf(transition: Transition): ExplanationTopic {
  const { kind, action, rules, server } = transition;
  if (action !== null) {
    // An action on another group, or on a server that does not exist, changes nothing.
    if (action.type === 'inGroup' || ('server' in action && server === null)) return 'quiet';
    if (transition.recorded && action.type === 'crash') return 'sawCrash';
    return transition.recorded && action.type === 'restart' ? 'sawRestart' : topicOfAction(action.type, rules);
  }
  if (transition.recorded && transition.client === null) return topicOfRecorded(transition);
  if (kind === 'diskWrite' && rules.includes('overruled')) return 'overruled';
  if (kind === 'lose' || kind === 'wait' || kind === 'diskWrite') return kind;
  if (transition.client !== null) return topicOfClient(transition);
  const topic = mostImportant(rules) ?? topicWithoutRule(transition);
  if (topic !== 'truncateConflict' || truncatedEntriesOf(transition) !== null) return topic;
  // With `overTruncate`, a follower can delete entries and append the same ones again.
  return appendedIndexRange(transition) === null ? 'quiet' : 'appendEntries';
}

const RANK = /* @__PURE__ */ new Map(/* @__PURE__ */ EXPLANATION_TOPIC_PRIORITY.map((rule, rank) => [rule, rank]));

/**
 * The highest-priority rule. This runs for thousands of transitions several times a second, so it looks up ranks
 * instead of searching the list.
 */
function mostImportant(rules: readonly RuleId[]): RuleId | undefined {
  let best: RuleId | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const rule of rules) {
    const rank = RANK.get(rule);
    if (rank === undefined || rank >= least) continue;
    best = rule;
    least = rank;
  }
  return best;
}

/**
 * The topic of an action. For a restart, a membership change, a transfer, or a snapshot, a rule that fired describes it
 * best.
 */
function topicOfAction(type: Exclude<ActionType, 'inGroup'>, rules: readonly RuleId[]): ExplanationTopic {
  switch (type) {
    case 'restart':
      // Only a crashed server restarts.
      return rules.includes('restartFromDisk') ? 'restartFromDisk' : 'quiet';
    case 'changeMembers':
    case 'transfer':
    case 'compact':
      return mostImportant(rules) ?? type;
    default:
      return type;
  }
}

/** The topic for a step that fired no ranked rule, as when a disabled rule lets a server skip a check. */
function topicWithoutRule({ kind, flight, after }: Transition): ExplanationTopic {
  if (kind !== 'deliver' || flight === null) return 'quiet';
  const { packet } = flight;
  if (packet.type === 'PreVote') return 'dropsPreVote';
  const isRead = packet.type === 'ClientRequest' && packet.command.operation.type === 'read';
  return isRead && after?.role === 'leader' ? 'answersUnchecked' : 'quiet';
}

function topicOfClient({ kind, events, flight }: Transition): ExplanationTopic {
  const returned = events.find((event) => event.type === 'return');
  if (returned?.status === 'unknown') return 'clientGivesUp';
  if (returned !== undefined) return returned.status === 'fail' ? 'clientRefused' : 'clientDone';
  if (kind === 'client') {
    if (events.some((event) => event.type === 'invoke')) return 'clientAsks';
    return events.some((event) => event.type === 'send') ? 'clientRetries' : 'quiet';
  }
  const redirects = flight?.packet.type === 'ClientResponse' && flight.packet.answer.type === 'redirect';
  return redirects ? 'clientRedirected' : 'clientIgnores';
}

/** A topic whose hold duration is at least this long replaces the headline at once if it concerns the same server. */
const MIN_HOLD_TO_REPLACE: Microseconds = 100_000;
/** A user's action whose hold duration is at least this long replaces the headline at once, on any server. */
const BY_HAND: Microseconds = 60_000;

/**
 * The transition that a reader would call "what just happened", or null if they're all trivial.
 *
 * @param trace if given, a notable step of a request that the user sent replaces the headline at once
 */
export function mostNotableTransition(
  transitions: readonly Transition[],
  trace: RaftTrace | null = null,
): Transition | null {
  let best: Transition | null = null;
  let until = Number.NEGATIVE_INFINITY;
  for (const transition of transitions) {
    const topic = explanationTopicOf(transition);
    const hold = TOPIC_HOLD_DURATIONS[topic];
    if (hold === undefined) continue;
    const own: Transition | null = transition.server === best?.server ? best : null;
    // The headline is a failed consistency check, and this append repairs it.
    const isFilled = own !== null && topic === 'appendEntries' && explanationTopicOf(own) === 'failConsistencyCheck';
    const isTurn =
      transition.action !== null ? hold >= BY_HAND : isFilled || (own !== null && hold >= MIN_HOLD_TO_REPLACE);
    if (transition.at + hold < until && !isTurn && (trace === null || !concernsManualRequest(trace, transition)))
      continue;
    best = transition;
    until = transition.at + hold;
  }
  return best;
}

/** How far to look back for the headline, in virtual time. The search widens in stages, because it's usually recent. */
const FARTHEST: Microseconds = 20_000_000;
const LOOKBACK: readonly Microseconds[] = [500_000, 4_000_000, FARTHEST];

/** How long a server's own action remains its headline while others react, in virtual time. */
const OWN_HOLD: Microseconds = 300_000;

/**
 * What just happened at `time` or, after a long quiet period, the last notable event before it. Null if nothing notable
 * has happened yet.
 *
 * @param server if given, only events that concern this server count, and its own actions take priority
 */
export function mostNotableTransitionAt(
  trace: RaftTrace,
  time: Microseconds,
  server: ServerId | null = null,
): Transition | null {
  for (const length of LOOKBACK) {
    const transitions = transitionsBetween(trace, time - length, time).filter((one) => isOwnNews(trace, one, server));
    const own = server === null ? transitions : transitions.filter((transition) => concerns(transition, server));
    // A user who steps to an event wants to read about it, whatever happened shortly before.
    const here = own.findLast((one) => one.at === time);
    const isNews =
      here !== undefined &&
      (TOPIC_HOLD_DURATIONS[explanationTopicOf(here)] !== undefined || concernsManualRequest(trace, here));
    const found = isNews ? here : mostNotableTransition(own, trace);
    if (found !== null && server !== null) return ownHeadline(trace, found, time, server) ?? found;
    if (found !== null || length >= time) return found;
  }
  const before = trace.marks.findLast(({ at }) => at <= time - FARTHEST);
  return before === undefined ? null : mostNotableTransitionAt(trace, before.at, server);
}

/** Set-up is never news, and a move is told by its first action, except to a server that a later one applies to. */
function isOwnNews({ run }: RaftTrace, { at, action, recorded }: Transition, server: ServerId | null): boolean {
  if (action === null || recorded) return true;
  const move = moveAt(run, at);
  return server === null ? move?.at === at : move?.actions.some((one) => one.at === at) === true;
}

type ClientCommand = Extract<Command, { readonly type: 'client' }>;

/** The topics that a request goes through on its way through the log. */
const ROUTINE: ReadonlySet<ExplanationTopic> = new Set<ExplanationTopic>([
  'acceptCommand',
  'commitByCounting',
  'sawAppend',
  'sawCommit',
]);

export const isRoutineTransition = (transition: Transition): boolean => ROUTINE.has(explanationTopicOf(transition));

/** Whether a transition is about the progress of a request that the user sent. */
export function concernsManualRequest(trace: RaftTrace, transition: Transition): boolean {
  const request =
    clientRequestUpdate(transition) ?? (isRoutineTransition(transition) ? clientCommandIn(transition) : null);
  return request !== null && isManualRequest(trace, request);
}

/**
 * The command in the transition's client request, or else in the last entry that it committed. Null if there's no such
 * client command.
 */
export function clientCommandIn(transition: Transition): ClientCommand | null {
  const packet = transition.flight?.packet;
  if (packet?.type === 'ClientRequest') return packet.command;
  const committed = commitIndexAdvance(transition);
  if (committed === null || transition.after === null) return null;
  const command = entryAt(transition.after.log, committed.to)?.command;
  return command?.type === 'client' ? command : null;
}

/** The server's own action shortly before or after `found`, or null if it did nothing notable. */
function ownHeadline(trace: RaftTrace, found: Transition, time: Microseconds, server: ServerId): Transition | null {
  if (found.server === server) return found;
  return mostNotableTransition(
    transitionsBetween(trace, found.at - OWN_HOLD, time).filter((one) => one.server === server),
  );
}

function concerns({ server, flight }: Transition, id: ServerId): boolean {
  if (server === id || flight === null) return server === id;
  const { packet } = flight;
  return (
    (packet.type !== 'ClientRequest' && packet.from === id) || (packet.type !== 'ClientResponse' && packet.to === id)
  );
}

// Topics of recordings. They name changes, because a recording does not say which rules fired.

function topicOfRecorded(transition: Transition): RecordingExplanationTopic | 'lose' | 'quiet' {
  const { kind, before, after } = transition;
  if (kind === 'lose') return 'lose';
  if (before === null || after === null) return 'quiet';
  if (becameLeader(transition)) return 'sawLeader';
  if (truncatedEntriesOf(transition) !== null) return 'sawTruncate';
  if (startedElection(transition)) return 'sawCandidate';
  if (before.role === 'leader') return leaderTopic(transition);
  if (before.role !== 'precandidate' && after.role === 'precandidate') return 'sawPreCandidate';
  return changeOf(transition) ?? inputOf(transition);
}

function leaderTopic(transition: Transition): RecordingExplanationTopic | 'quiet' {
  if (transition.after?.role !== 'leader') return 'sawStepDown';
  return changeOf(transition) ?? inputOf(transition);
}

/** The topic for an input that caused none of the changes that have their own topic. */
function inputOf({ kind, flight }: Transition): RecordingExplanationTopic | 'quiet' {
  if (kind === 'heartbeatTimeout') return 'sawTick';
  return kind === 'deliver' && flight !== null ? 'sawReceive' : 'quiet';
}

/** The topic for a change that's possible in any role, or null if there's none. */
function changeOf(transition: Transition): RecordingExplanationTopic | null {
  const { before, after } = transition;
  if (before === null || after === null) return null;
  if (hasNewSnapshot(transition)) return 'sawSnapshot';
  if (after.votedFor !== null && after.votedFor !== before.votedFor) return 'sawVote';
  if (commitIndexAdvance(transition) !== null) return 'sawCommit';
  if (appendedIndexRange(transition) !== null) return 'sawAppend';
  return after.currentTerm !== before.currentTerm ? 'sawTerm' : null;
}
