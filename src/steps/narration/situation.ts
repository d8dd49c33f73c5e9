/** Works out what's going on in a Raft run, from the cluster's current state and its recent events. */
import { isMember } from '../../engine/cluster-model';
import type { Message } from '../../engine/raft';
import { type Microseconds, moveAt, type Transition } from '../../engine/sim';
import { leaderSteppedDown, truncatedEntriesOf } from '../../engine/trace/explain/detect-server-changes';
import { type ExplanationTopic, TOPIC_HOLD_DURATIONS } from '../../engine/trace/explain/topic-priorities';
import { explanationTopicOf } from '../../engine/trace/explain/transition-topics';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, leadersOf, talksTo } from '../../engine/trace/reach';
import { transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { Situation, SituationOf } from '../../i18n/situation-text-params';
import { situationOfAction } from './actions';
import { droppedChange } from './dropped-change';
import { disruption, election, lastReigns, newCrown, recovery, troublemaker } from './elections';
import { changeInProgress, completedChange, newcomer, stalledJoin } from './membership';
import { type ActionKind, type ActionOfRun, followsRules, frameBefore } from './per-action';
import { readResult, readUnderWay } from './reads';
import { onlyBrokenLink, routine, withoutOneLeader } from './standing';
import {
  heldBack,
  holds,
  lateWrite,
  lostCommitAt,
  lostWrite,
  openRequest,
  overwriting,
  writeOf,
  writeUnderWay,
} from './writes';

/** An event that no situation covers, such as a snapshot or a changed setting. */
export interface RecentEvent {
  readonly type: 'event';
  readonly transition: Transition;
}

/** For how many heartbeat intervals a failure or repair by the reader takes priority over everything else. */
const FIRST = 0.5;
/**
 * For how many heartbeat intervals an event counts as recent. At automatic speed, that's long enough to read about it.
 */
const NEWS = 1.5;
/** For how many heartbeat intervals an action's outcome is narrated, if nothing else is going on. */
const AFTERMATH = 6;
/** Like `AFTERMATH`, but for a reader who jumps by whole seconds and would otherwise miss the outcome. */
const LONG_AFTERMATH = 64;

/**
 * The earliest time that still counts as recent. Lengthening the heartbeat interval must not keep old news on the
 * screen.
 */
export const newsSince = ({ keyframes: [start] }: Trace, { time, timing }: Frame, heartbeats = NEWS): Microseconds =>
  time - heartbeats * Math.min(timing.heartbeat, start.timing.heartbeat, timing.electionMin);

const REQUESTS: readonly ActionKind[] = ['clientRequest', 'retryRequest'];
const RETURNS: readonly ActionKind[] = ['restart', 'resume', 'rejoin', 'repair', 'heal', 'release'];
const FAULTS: readonly ActionKind[] = [...RETURNS, 'crash', 'pause', 'partition', 'isolate', 'cut'];

/** The failure or repair that the reader has just caused, until a server deletes entries or a repair deposes a leader. */
function freshFault(trace: Trace, frame: Frame): ActionOfRun | undefined {
  const last = moveAt(trace.run, frame.time)?.actions[0];
  if (!last || last.at < newsSince(trace, frame, FIRST) || !FAULTS.includes(last.action.type)) return undefined;
  const isOvertaken = transitionsBetween(trace, last.at, frame.time).some(
    (one) =>
      one.kind === 'deliver' &&
      (truncatedEntriesOf(one) || (RETURNS.includes(last.action.type) && leaderSteppedDown(one))),
  );
  return isOvertaken ? undefined : last;
}

/** The situation for a failure or repair that the reader has just caused, which nothing else can override. */
export function justDone(trace: Trace, frame: Frame): Situation | RecentEvent | null {
  const action = freshFault(trace, frame);
  const told = action ? situationOfAction(trace, frame, action) : null;
  const transition = action && told === null ? transitionAt(trace as RaftTrace, action.at) : null;
  return transition?.action && explanationTopicOf(transition) !== 'quiet' ? { type: 'event', transition } : told;
}

/**
 * The most important thing to say.
 *
 * @param jumps whether the reader jumps through the run instead of watching it play
 */
export const situationAt = (trace: Trace, frame: Frame, jumps = false): Situation | RecentEvent =>
  justDone(trace, frame) ?? firstMatch(contextOf(recentEvent, trace, frame, jumps));

/** Like `situationAt`, but for a page that doesn't load the texts for individual events. */
export const situationWithoutEventsAt = (trace: Trace, frame: Frame, jumps = false): Situation =>
  firstMatch<never>(contextOf<never>(() => null, trace, frame, jumps));

/** The facts that more than one rule needs. */
function contextOf<Event extends RecentEvent>(
  findEvent: (...args: Parameters<typeof recentEvent>) => Event | null,
  trace: Trace,
  frame: Frame,
  jumps: boolean,
) {
  const action = moveAt(trace.run, frame.time)?.actions[0];
  const since = newsSince(trace, frame);
  const isRecent = action !== undefined && action.at >= since;
  const standing = withoutOneLeader(trace, frame);
  const event = findEvent(trace, frame, notBefore(action, since), action);
  const hasTwoLeaders = standing?.type === 'twoLeaders';
  const sinceAction = Math.max(since, action?.at ?? 0);
  return {
    trace,
    frame,
    jumps,
    action,
    since,
    standing,
    event,
    ofAction: isRecent ? situationOfAction(trace, frame, action) : null,
    hasJustAsked: isRecent && REQUESTS.includes(action.action.type),
    beforeReturn: action && RETURNS.includes(action.action.type) ? frameBefore(trace, action) : null,
    violation: followsRules(trace, frame) ? null : violationIn(trace, frame),
    voting: election(trace, frame),
    dropped: droppedChange(trace, frame),
    // A reader who jumps to an action's outcome gets only one sentence, which has to explain the second crown.
    leaderChange:
      hasTwoLeaders && jumps
        ? null
        : (recovery(trace, frame, sinceAction) ?? (hasTwoLeaders ? null : newCrown(trace, frame, sinceAction))),
    disruptor: frame.options.off.length === 0 && event === null ? troublemaker(trace, frame) : null,
  };
}

type Context<Event extends RecentEvent = RecentEvent> = ReturnType<typeof contextOf<Event>>;
type Rule = <Event extends RecentEvent>(context: Context<Event>) => Situation | Event | null;

/** The narrator's rules, in priority order. If none applies, it describes the steady state. */
const RULES: Readonly<Record<string, Rule>> = {
  freshFault: ({ trace, frame, ofAction }) => (freshFault(trace, frame) ? ofAction : null),
  newViolation: ({ trace, action, violation }) =>
    violation?.type === 'lostCommit' && action && violationIn(trace, frameBefore(trace, action)) ? null : violation,
  newOutcome: (context) => (context.voting ? null : requestOutcome(context, NEWS)),
  futileAction: ({ ofAction }) => ofKind(ofAction, 'lostMessage', 'staleTerm'),
  requestInProgress({ trace, frame, since, hasJustAsked, voting, leaderChange }) {
    if (!hasJustAsked && (voting || leaderChange)) return null;
    const waiting = hasJustAsked ? openRequest(trace, frame) : null;
    return waiting?.metTransfer ? waiting : (writeUnderWay(trace, frame, since) ?? readUnderWay(trace, frame, since));
  },
  // The elections that follow are only its effect, and a reader who has just turned on PreVote needs the next step.
  newlyDroppedChange({ trace, frame, action, since, standing, dropped }) {
    if (dropped?.decidedAt === undefined || ofKind(standing, 'tooFewUp', 'noMajority')) return null;
    if (action && action.at > dropped.decidedAt) return dropped.outlook && action.at >= since ? dropped : null;
    return dropped.decidedAt >= since || lastReigns(trace, frame)[0].to === dropped.decidedAt ? dropped : null;
  },
  // An action that no situation describes, such as a changed setting, keeps its priority only until a role changes.
  otherAction(context) {
    const { trace, frame, event } = context;
    if (!event?.transition.action || hasNewRoles(trace, event.transition.at, frame.time)) return null;
    return aftermath(context, AFTERMATH) ?? event;
  },
  stalledCluster: ({ standing }) => ofKind(standing, 'tooFewUp', 'noMajority'),
  // Elections started by a server that keeps deposing leaders are the trouble itself, not ordinary elections.
  disruptorRunsAlone({ frame, disruptor, voting }) {
    if (disruptor === null || frame.servers[disruptor.server - 1].role !== 'candidate') return null;
    return voting === null || candidatesOf(voting).join() === String(disruptor.server) ? disruptor : null;
  },
  returnWithHigherTerm: ({ trace, frame, beforeReturn }) => beforeReturn && disruption(trace, frame, beforeReturn),
  election: ({ voting }) => voting,
  leaderChange: ({ trace, frame, leaderChange }) => leaderChange && (heldBack(trace, frame) ?? leaderChange),
  earlierOutcome: (context) => aftermath(context, AFTERMATH),
  snapshotInFlight: ({ frame }) => snapshotSent(frame),
  membershipChange: ({ trace, frame }) => changeInProgress(trace, frame),
  otherEvent: ({ event }) => event,
  earlierViolation: ({ violation }) => violation,
  disruptor: ({ disruptor }) => disruptor,
  withoutOneLeader: ({ standing }) => standing,
  wipedFollower: ({ frame }) => matchTooHigh(frame),
  oldEntry: ({ trace, frame, ofAction }) => (ofAction ? null : heldBack(trace, frame)),
  catchUp: ({ trace, frame, beforeReturn, since }) => beforeReturn && catchUp(trace, frame, beforeReturn, since),
  earlierDroppedChange: ({ frame, dropped }) => (ableLeaderOf(frame) ? dropped : null),
  earlierRecovery: ({ trace, frame, action }) =>
    recovery(trace, frame, Math.max(newsSince(trace, frame, AFTERMATH), action?.at ?? 0)),
  // The steady state says more about a server that's stopped or cut off.
  recentAction: ({ ofAction }) => (ofKind(ofAction, 'cutOff', 'stopped') ? null : ofAction),
  waitingClient({ trace, frame, hasJustAsked }) {
    const waiting = openRequest(trace, frame);
    return waiting && (hasJustAsked || !ofKind(routine(trace, frame), 'leaderless')?.fallen) ? waiting : null;
  },
  stalledJoin: ({ frame }) => stalledJoin(frame),
  brokenLink: ({ frame }) => onlyBrokenLink(frame),
  skippedOutcome: (context) => (context.jumps ? aftermath(context, LONG_AFTERMATH) : null),
};

function firstMatch<Event extends RecentEvent>(context: Context<Event>): Situation | Event {
  for (const rule of Object.values(RULES)) {
    const situation = rule(context);
    if (situation !== null) return situation;
  }
  return routine(context.trace, context.frame);
}

const ofKind = <Kind extends Situation['type']>(situation: Situation | null, ...kinds: Kind[]) =>
  kinds.some((kind) => kind === situation?.type) ? (situation as SituationOf<Kind>) : null;

const notBefore = (action: ActionOfRun | undefined, time: Microseconds) => Math.max(time, (action?.at ?? 0) - 1);

/** What became of a write or a read within this many heartbeat intervals, and since the last action. */
function requestOutcome({ trace, frame, action }: Context, heartbeats: number): Situation | null {
  const since = notBefore(action, newsSince(trace, frame, heartbeats));
  const ofWrite = followsRules(trace, frame)
    ? (overwriting(trace, frame, since) ?? lostWrite(trace, frame, since) ?? lateWrite(frame, since))
    : null;
  return ofWrite ?? readResult(trace, frame, since);
}

/** Like `requestOutcome`, but it also covers membership changes. */
function aftermath(context: Context, heartbeats: number): Situation | null {
  const { trace, frame, action } = context;
  const since = newsSince(trace, frame, heartbeats);
  return (
    requestOutcome(context, heartbeats) ??
    completedChange(trace, frame, notBefore(action, since)) ??
    (action ? newcomer(trace, frame, action, since) : null)
  );
}

const hasNewRoles = ({ spans }: Trace, after: Microseconds, until: Microseconds): boolean =>
  spans.some((own) => (own.findLast(({ from }) => from <= until)?.from ?? 0) > after);

const candidatesOf = (voting: Situation): readonly number[] =>
  'candidates' in voting ? voting.candidates : 'server' in voting ? [voting.server] : [];

/** The events that situations already describe, such as failures, elections, and replication. */
const TOLD: readonly ExplanationTopic[] = [
  'crash',
  'pause',
  'partition',
  'isolate',
  'cut',
  'drop',
  'restartFromDisk',
  'resume',
  'rejoin',
  'repair',
  'heal',
  'expireTimer',
  'alignTimers',
  'spreadTimers',
  'beginElection',
  'electAgain',
  'askPreVote',
  'grantVote',
  'grantPreVote',
  'refusePreVote',
  'refuseSecondVote',
  'refuseStaleLog',
  'refuseOlderTerm',
  'ignoreWhileLed',
  'countVote',
  'countPreVote',
  'countRefusal',
  'winElection',
  'yieldToLeader',
  'leaderStepsDown',
  'adoptNewerTerm',
  'clientRequest',
  'redirectClient',
  'acceptCommand',
  'appendEntries',
  'keepEntries',
  'commitByCounting',
  'holdBackOldTerm',
  'failConsistencyCheck',
  'stepBack',
  'jumpBack',
  'addServer',
  'adoptConfiguration',
  'retryRequest',
  'sendSnapshot',
  'talk',
  'submit',
];

function recentEvent(trace: Trace, { time }: Frame, since: Microseconds, action?: ActionOfRun): RecentEvent | null {
  const transition = transitionsBetween(trace as RaftTrace, since, time).findLast((one) => {
    if (one.action !== null && one.at !== action?.at) return false;
    const topic = explanationTopicOf(one);
    return TOPIC_HOLD_DURATIONS[topic] !== undefined && !TOLD.includes(topic);
  });
  return transition === undefined ? null : { type: 'event', transition };
}

/** Detects two leaders in one term, or a lost committed entry. Neither can happen while `followsRules` is true. */
export function violationIn(trace: Trace, frame: Frame): SituationOf<'sharedTerm' | 'lostCommit'> | null {
  const [newest, ...others] = leadersOf(frame);
  const rivals = others.filter(({ term }) => term === newest.term).map(({ id }) => id);
  if (rivals.length > 0) return { type: 'sharedTerm', servers: [newest.id, ...rivals].sort(), term: newest.term };
  const lost = lostCommitAt(trace, frame);
  if (lost === null) return null;
  return { type: 'lostCommit', write: writeOf(lost.entry), index: lost.entry.index, leader: lost.leader };
}

/**
 * Detects a follower that lost entries it had acknowledged. The leader never lowers a matchIndex, so it won't repair
 * that log.
 */
function matchTooHigh(frame: Frame): Situation | null {
  const leader = ableLeaderOf(frame);
  if (leader === undefined || frame.options.off.length > 0) return null;
  const matchOf = (id: number) => leader.matchIndex?.[id] ?? 0;
  const server = frame.wiped.find((id) => {
    const follower = frame.servers[id - 1];
    return isMember(leader.configuration, id) && isUp(follower) && follower.log.index < matchOf(id);
  });
  return server === undefined ? null : { type: 'matchTooHigh', server, leader: leader.id, index: matchOf(server) };
}

/** Describes followers that came back missing some of the leader's entries, until just after they catch up. */
function catchUp(trace: Trace, frame: Frame, before: Frame, since: Microseconds): Situation | null {
  const leader = ableLeaderOf(frame);
  const goal = leader && before.servers[leader.id - 1]?.log;
  if (leader === undefined || goal === undefined || !holds(leader.log, goal)) return null;
  const back = before.servers
    .filter((one) => !(isUp(one) && talksTo(before, one.id, leader.id)) && !holds(one.log, goal))
    .map(({ id }) => frame.servers[id - 1])
    .filter((one) => isUp(one) && talksTo(frame, one.id, leader.id) && isMember(leader.configuration, one.id));
  if (back.length === 0) return null;
  const behind = back.filter(({ log }) => !holds(log, goal)).map(({ id }) => id);
  if (behind.length > 0) return { type: 'catchingUp', servers: behind, leader: leader.id };
  const servers = back.map(({ id }) => id);
  const isNews = transitionsBetween(trace, since, frame.time).some(
    ({ server, before: old }) => server !== null && servers.includes(server) && old?.log && !holds(old.log, goal),
  );
  return isNews ? { type: 'caughtUp', servers, index: goal.index } : null;
}

/** A snapshot in flight to a follower that needs it. */
function snapshotSent(frame: Frame): Situation | null {
  const sent = frame.messages.find(({ message: any, from, to }) => {
    const message = any as Message;
    if (message.type !== 'InstallSnapshot' || from !== ableLeaderOf(frame)?.id) return false;
    const follower = frame.servers[to - 1];
    return isUp(follower) && talksTo(frame, from, to) && !holds(follower.log, message.snapshot.last);
  });
  return sent ? { type: 'snapshotSent', server: sent.to, leader: sent.from, decidedAt: sent.sentAt } : null;
}
