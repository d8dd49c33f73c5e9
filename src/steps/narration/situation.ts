/** Works out what's going on in a Raft run, from the cluster's current state and its recent events. */
import { isMember, membersOf } from '../../engine/cluster-model';
import type { Message } from '../../engine/raft';
import type { Microseconds, Transition } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { type ExplanationTopic, TOPIC_HOLD_DURATIONS } from '../../engine/trace/explain/topic-priorities';
import { explanationTopicOf } from '../../engine/trace/explain/transition-topics';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, leadersOf, talksTo } from '../../engine/trace/reach';
import { transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { situationOfAction } from './actions';
import { disruption, election, newCrown, troublemaker } from './elections';
import { type ActionOfRun, followsRules, frameBefore, readersLastAction } from './per-action';
import { readResult, readUnderWay } from './reads';
import { onlyBrokenLink, routine, withoutOneLeader } from './standing';
import { commitOf, holds, lateWrite, lostCommitAt, lostWrite, openRequest, overwriting, writeUnderWay } from './writes';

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

const RETURNS: readonly string[] = ['restart', 'resume', 'rejoin', 'repair', 'heal', 'release'];
const FAULTS: readonly string[] = [...RETURNS, 'crash', 'pause', 'partition', 'isolate', 'cut'];

/** The failure or repair that the reader has just caused, if any. */
function freshFault(trace: Trace, frame: Frame): ActionOfRun | undefined {
  const last = readersLastAction(trace, frame.time);
  return last && last.at >= newsSince(trace, frame, FIRST) && FAULTS.includes(last.action.type) ? last : undefined;
}

/** The situation for a failure or repair that the reader has just caused, which nothing else can override. */
export function justDone(trace: Trace, frame: Frame): Situation | RecentEvent | null {
  const action = freshFault(trace, frame);
  const told = action ? situationOfAction(trace, frame, action) : null;
  const transition = action && told === null ? transitionAt(trace as RaftTrace, action.at) : null;
  return transition?.action && explanationTopicOf(transition) !== 'quiet' ? { type: 'event', transition } : told;
}

/**
 * The most important thing to say. Roughly in order, that's a failure or repair by the reader, a violation, a request's
 * result, whatever is in progress, an older outcome of the last action, and the steady state.
 *
 * @param jumps whether the reader jumps through the run instead of watching it play
 */
export const situationAt = (trace: Trace, frame: Frame, jumps = false): Situation | RecentEvent =>
  justDone(trace, frame) ?? situationWith(recentEvent, trace, frame, jumps);

/** Like `situationAt`, but for a page that doesn't load the texts for individual events. */
export const situationWithoutEventsAt = (trace: Trace, frame: Frame, jumps = false): Situation =>
  situationWith<never>(() => null, trace, frame, jumps);

function situationWith<Event extends RecentEvent>(
  findEvent: (...args: Parameters<typeof recentEvent>) => Event | null,
  trace: Trace,
  frame: Frame,
  jumps: boolean,
): Situation | Event {
  const action = readersLastAction(trace, frame.time);
  const ago = (heartbeats: number) => newsSince(trace, frame, heartbeats);
  const afterAction = (time: Microseconds) => Math.max(time, (action?.at ?? 0) - 1);
  const since = ago(NEWS);
  const isNews = action !== undefined && action.at >= since;
  const done = isNews ? situationOfAction(trace, frame, action) : null;
  if (done !== null && freshFault(trace, frame)) return done;
  const isSafe = followsRules(trace, frame);
  const state = withoutOneLeader(trace, frame);
  const isStalled = state?.type === 'tooFewUp' || state?.type === 'noMajority';
  const event = findEvent(trace, frame, afterAction(since), action);
  const harmed = isSafe ? null : harm(trace, frame);
  const isOldHarm = harmed?.type === 'lostCommit' && action && harm(trace, frameBefore(trace, action)) !== null;
  const outcome = (from: Microseconds) =>
    (isSafe ? (overwriting(trace, frame, from) ?? lostWrite(trace, frame, from) ?? lateWrite(frame, from)) : null) ??
    readResult(trace, frame, from);
  const aftermath = (heartbeats: number) =>
    outcome(afterAction(ago(heartbeats))) ?? (action && newMembers(trace, frame, action, ago(heartbeats)));
  const voting = election(trace, frame);
  const trouble = frame.options.off.length === 0 && event === null ? troublemaker(trace, frame) : null;
  const isTroubling = trouble !== null && 'server' in trouble && frame.servers[trouble.server - 1].role === 'candidate';
  // Elections started by a server that keeps deposing leaders are the trouble itself, so don't narrate them as ordinary
  // ones.
  const isAlone = isTroubling && (voting === null || candidatesOf(voting).join() === String(trouble.server));
  const crown = state?.type === 'twoLeaders' ? null : newCrown(trace, frame, Math.max(since, action?.at ?? 0));
  const isAsking = isNews && ['clientRequest', 'retryRequest'].includes(action.action.type);
  const tellsRequest = isAsking || (voting === null && crown === null);
  const beforeReturn = action && RETURNS.includes(action.action.type) ? frameBefore(trace, action) : null;
  // An action that no situation describes, such as a changed setting, keeps its priority only until a server's role
  // changes.
  const isUnmoved = event?.transition.action && !hasNewRoles(trace, event.transition.at, frame.time);
  const usual = routine(trace, frame);
  const isLeaderDown = usual.type === 'leaderless' && usual.fallen !== null;
  return (
    (isOldHarm ? null : harmed) ??
    (voting === null ? outcome(afterAction(since)) : null) ??
    (done?.type === 'lostMessage' ? done : null) ??
    (tellsRequest ? (writeUnderWay(trace, frame, since) ?? readUnderWay(trace, frame, since)) : null) ??
    (isUnmoved ? (aftermath(AFTERMATH) ?? event) : null) ??
    (isStalled ? state : null) ??
    (isAlone ? trouble : null) ??
    (beforeReturn && disruption(trace, frame, beforeReturn)) ??
    voting ??
    crown ??
    aftermath(AFTERMATH) ??
    snapshotSent(frame) ??
    event ??
    harmed ??
    trouble ??
    state ??
    matchTooHigh(frame) ??
    (beforeReturn && catchUp(trace, frame, beforeReturn, since)) ??
    (done?.type === 'cutOff' || done?.type === 'stopped' ? null : done) ??
    (isLeaderDown && !isAsking ? null : openRequest(trace, frame)) ??
    onlyBrokenLink(frame) ??
    (jumps ? aftermath(LONG_AFTERMATH) : null) ??
    usual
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
  'failConsistencyCheck',
  'stepBack',
  'jumpBack',
  'addServer',
  'retryRequest',
  'sendSnapshot',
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
function harm(trace: Trace, frame: Frame): Situation | null {
  const [newest, ...others] = leadersOf(frame);
  const rivals = others.filter(({ term }) => term === newest.term).map(({ id }) => id);
  if (rivals.length > 0) return { type: 'sharedTerm', servers: [newest.id, ...rivals].sort(), term: newest.term };
  const lost = lostCommitAt(trace, frame);
  if (lost === null) return null;
  const { index, command } = lost.entry;
  const write = command.type === 'client' ? formatOperation(command.operation) : null;
  return { type: 'lostCommit', write, index, leader: lost.leader };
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

/** The progress of the last action, if it created a server or made a leader start adding or removing one. */
function newMembers(trace: Trace, frame: Frame, recorded: ActionOfRun, since: Microseconds): Situation | null {
  const { at, action } = recorded;
  if (action.type === 'addServer') return at < since ? null : situationOfAction(trace, frame, recorded);
  if (action.type !== 'changeMembers' || action.joint || action.server > frame.servers.length) return null;
  const { role, configuration } = frameBefore(trace, recorded).servers[action.server - 1];
  const old = membersOf(configuration);
  const joining = action.voters.find((id) => !old.includes(id));
  const server = joining ?? old.find((id) => !action.voters.includes(id));
  if (server === undefined || role !== 'leader') return null;
  const leader = frame.servers[action.server - 1];
  if (isUp(leader) && leader.leaderActivity?.catchUp?.newcomers.includes(server)) return { type: 'joining', server };
  if (String(membersOf(leader.configuration)) !== String(action.voters)) return null;
  const decidedAt = commitOf(trace, leader.id, leader.configurationIndex, Math.max(since, at), frame.time);
  if (decidedAt === undefined) return null;
  return { type: joining === undefined ? 'left' : 'joined', server, members: action.voters.length, decidedAt };
}
