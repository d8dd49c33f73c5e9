/** What is going on in a run of Raft. It is read from the cluster's state, so it is never about something that is over. */
import { isMember, isQuorum, membersOf } from '../../engine/cluster-model';
import { isServerToServerPacket, type Microseconds, type Transition } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { type ExplanationTopic, TOPIC_HOLD_DURATIONS } from '../../engine/trace/explain/topic-priorities';
import { explanationTopicOf } from '../../engine/trace/explain/transition-topics';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, leadersOf, reachesMajority, talksTo } from '../../engine/trace/reach';
import { transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { entryAtIndex } from '../../picture/logs/log-lookup';
import { disruption } from './election-causes';
import { brokenLink, election, newCrown, troublemaker } from './election-trouble';
import { type ActionOfRun, frameBefore, perAction, readersLastAction } from './per-action';
import { readResult, readUnderWay } from './reads';
import { holds, lateWrite, lostCommitAt, lostWrite, openRequest, overwriting, writeUnderWay } from './writes';

/** An event that no situation tells, such as a snapshot or a changed setting. */
export interface RecentEvent {
  readonly type: 'event';
  readonly transition: Transition;
}

/**
 * For how many heartbeat intervals an event counts as recent. At automatic speed that is long enough to read about it.
 */
const NEWS = 1.5;
/** For how many the outcome of an action is told, if nothing else goes on. */
const AFTERMATH = 6;
/** The same for a reader who jumps by whole seconds, and would miss it. */
const LONG_AFTERMATH = 64;

/** The oldest instant that is still news. Stretching the heartbeat interval must not keep old news on the screen. */
export const newsSince = ({ keyframes: [start] }: Trace, { time, timing }: Frame, heartbeats = NEWS): Microseconds =>
  time - heartbeats * Math.min(timing.heartbeat, start.timing.heartbeat, timing.electionMin);

/**
 * The most important thing to say, in this order: a violation, the reader's last action, what is in progress, what that
 * action came to, and the steady state.
 *
 * @param jumps the reader does not watch the run play
 */
export function situationAt(trace: Trace, frame: Frame, jumps = false): Situation | RecentEvent {
  const action = readersLastAction(trace, frame.time);
  const now = situationAfter(action, trace, frame, jumps, recentEvent);
  if (action === undefined || action.at < newsSince(trace, frame) || now.type === 'event') return now;
  // A sentence that an action leaves as it was would look as if nothing had happened.
  const isUnmoved =
    !TOLD_BY_EFFECT.includes(action.action.type) &&
    !HARMS.includes(now.type) &&
    !hasNewRoles(trace, action.at, frame.time) &&
    JSON.stringify(now) === saidBefore(trace, action);
  const transition = isUnmoved ? transitionAt(trace as RaftTrace, action.at) : null;
  return transition?.action ? { type: 'event', transition } : now;
}

/** The same for a page that doesn't load the texts of single events. */
export const situationWithoutEventsAt = (trace: Trace, frame: Frame, jumps = false): Situation =>
  situationAfter<never>(readersLastAction(trace, frame.time), trace, frame, jumps, () => null);

const TOLD_BY_EFFECT: readonly string[] = [
  'expireTimer',
  'alignTimers',
  'spreadTimers',
  'clientRequest',
  'drop',
  'deliver',
];
const HARMS: readonly Situation['type'][] = ['sharedTerm', 'lostCommit'];

const saidBefore = perAction((trace, action) => {
  const frame = frameBefore(trace, action);
  const situation = situationAfter(readersLastAction(trace, frame.time), trace, frame, false, recentEvent);
  return situation.type === 'event' ? null : JSON.stringify(situation);
});

function situationAfter<Event extends RecentEvent>(
  action: ActionOfRun | undefined,
  trace: Trace,
  frame: Frame,
  jumps: boolean,
  findEvent: (...args: Parameters<typeof recentEvent>) => Event | null,
): Situation | Event {
  const ago = (heartbeats: number) => newsSince(trace, frame, heartbeats);
  const afterAction = (time: Microseconds) => Math.max(time, (action?.at ?? 0) - 1);
  const since = ago(NEWS);
  const isByRules = frame.options.off.length === 0;
  const isSafe = isByRules && frame.wiped.length === 0;
  const state = stateOf(frame);
  const isStalled = state?.type === 'tooFewUp' || state?.type === 'noMajority';
  const isNews = action !== undefined && action.at >= since;
  const isJustCut = isNews && state?.type === 'leaderCutOff' && stateOf(frameBefore(trace, action)) === null;
  const event = findEvent(trace, frame, afterAction(since), action);
  const harmed = isSafe ? null : harm(trace, frame);
  const isOldHarm = harmed?.type === 'lostCommit' && action && harm(trace, frameBefore(trace, action)) !== null;
  const outcome = (from: Microseconds) =>
    (isSafe ? overwriting(trace, frame, from) : null) ??
    (isByRules && harmed === null ? lostWrite(trace, frame, from) : null) ??
    readResult(trace, frame, from) ??
    lateWrite(frame, from);
  const aftermath = (heartbeats: number) =>
    outcome(afterAction(ago(heartbeats))) ?? (action && newMembers(trace, frame, action, ago(heartbeats)));
  const voting = election(trace, frame);
  const trouble = isByRules && event === null ? troublemaker(trace, frame) : null;
  const isTroubling = trouble !== null && 'server' in trouble && frame.servers[trouble.server - 1].role === 'candidate';
  // Its own elections are the trouble, and are not told as if they were ordinary ones.
  const isAlone = isTroubling && (voting === null || candidatesOf(voting).join() === String(trouble.server));
  const crown = state?.type === 'twoLeaders' ? null : newCrown(trace, frame, Math.max(since, action?.at ?? 0));
  const isAsking = isNews && ['clientRequest', 'retryRequest'].includes(action.action.type);
  const tellsRequest = isAsking || (voting === null && crown === null);
  // A changed setting is told only until it has an effect.
  const isSetting =
    event?.transition.action?.type.startsWith('set') && !hasNewRoles(trace, event.transition.at, frame.time);
  const usual = routine(trace, frame);
  const isLeaderDown = usual.type === 'leaderless' && usual.fallen !== null;
  return (
    (isOldHarm ? null : harmed) ??
    (voting === null ? outcome(afterAction(since)) : null) ??
    (isNews ? (lostMessage(trace, action.at) ?? snapshotTaken(frame, action.action)) : null) ??
    (tellsRequest ? (writeUnderWay(trace, frame, since) ?? readUnderWay(trace, frame, since)) : null) ??
    (isSetting ? event : null) ??
    (isStalled || isJustCut ? state : null) ??
    (isAlone ? trouble : null) ??
    (trouble === null ? disruption(trace, frame) : null) ??
    voting ??
    crown ??
    aftermath(AFTERMATH) ??
    snapshotSent(frame) ??
    event ??
    harmed ??
    trouble ??
    state ??
    matchTooHigh(frame) ??
    (action && catchUp(trace, frame, action, since)) ??
    (isNews ? mended(trace, frame, action) : null) ??
    (isLeaderDown && !isAsking ? null : openRequest(trace, frame)) ??
    brokenLink(frame) ??
    (jumps ? aftermath(LONG_AFTERMATH) : null) ??
    usual
  );
}

const hasNewRoles = ({ spans }: Trace, after: Microseconds, until: Microseconds): boolean =>
  spans.some((own) => (own.findLast(({ from }) => from <= until)?.from ?? 0) > after);

const candidatesOf = (voting: Situation): readonly number[] =>
  'candidates' in voting ? voting.candidates : 'server' in voting ? [voting.server] : [];

/** The events of faults, elections and replication, which the situations tell in their own words. */
const TOLD: readonly ExplanationTopic[] = [
  'crash',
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
  'compact',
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

/** Who is able to commit, if that is not simply the leader. */
function stateOf(frame: Frame): Situation | null {
  const { servers } = frame;
  const leaders = leadersOf(frame);
  if (!servers.some((server) => reachesMajority(frame, server))) {
    const { configuration } = leaders[0] ?? servers.reduce((a, b) => (b.log.index > a.log.index ? b : a));
    const members = membersOf(configuration);
    const up = members.filter((id) => servers[id - 1]?.status === 'up');
    if (isQuorum(configuration, up)) return { type: 'noMajority' };
    const isPaused = members.some((id) => servers[id - 1]?.status === 'paused');
    return { type: 'tooFewUp', down: members.length - up.length, all: members.length, isPaused };
  }
  if (leaders.length > 1) {
    const oldestFirst = leaders.map(({ id, term }) => ({ id, term })).reverse();
    return { type: 'twoLeaders', leaders: oldestFirst, able: ableLeaderOf(frame)?.id ?? null };
  }
  const [leader] = leaders;
  return leader && isUp(leader) && !reachesMajority(frame, leader) ? { type: 'leaderCutOff', leader: leader.id } : null;
}

/** With a rule off, or after a lost disk: what Raft promises never to happen. */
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

/** A leader never lowers a matchIndex, so it does not repair a follower that has lost what it confirmed. */
function matchTooHigh(frame: Frame): Situation | null {
  const leader = ableLeaderOf(frame);
  if (leader === undefined) return null;
  const matchOf = (id: number) => leader.matchIndex?.[id] ?? 0;
  const server = frame.wiped.find((id) => {
    const follower = frame.servers[id - 1];
    return isMember(leader.configuration, id) && isUp(follower) && follower.log.index < matchOf(id);
  });
  return server === undefined ? null : { type: 'matchTooHigh', server, leader: leader.id, index: matchOf(server) };
}

const RETURNS: readonly string[] = ['restart', 'resume', 'rejoin', 'repair', 'heal', 'release'];

/** Followers that have come back without the leader's newest committed entry, until they have had it for a moment. */
function catchUp(trace: Trace, frame: Frame, action: ActionOfRun, since: Microseconds): Situation | null {
  const leader = ableLeaderOf(frame);
  if (leader === undefined || !RETURNS.includes(action.action.type)) return null;
  const before = frameBefore(trace, action);
  const goal = entryAtIndex(leader.log, Math.max(...before.servers.map(({ commitIndex }) => commitIndex)));
  if (goal === null) return null;
  const back = before.servers
    .filter(
      (one) =>
        one.membership === 'voter' && !(isUp(one) && talksTo(before, one.id, leader.id)) && !holds(one.log, goal),
    )
    .map(({ id }) => frame.servers[id - 1])
    .filter((one) => isUp(one) && talksTo(frame, one.id, leader.id));
  if (back.length === 0) return null;
  const behind = back.filter(({ log }) => !holds(log, goal)).map(({ id }) => id);
  if (behind.length > 0) return { type: 'catchingUp', servers: behind, leader: leader.id };
  const servers = back.map(({ id }) => id);
  const isNews = transitionsBetween(trace, since, frame.time).some(
    ({ server, before: old }) => server !== null && servers.includes(server) && old?.log && !holds(old.log, goal),
  );
  return isNews ? { type: 'caughtUp', servers } : null;
}

/** A cluster in which nothing special goes on. */
function routine({ spans }: Trace, frame: Frame): Situation {
  const leader = ableLeaderOf(frame);
  if (leader === undefined) {
    const outdated = leadersOf(frame).find(isUp);
    const term = Math.max(...frame.servers.map((one) => one.term));
    if (outdated !== undefined) return { type: 'outdatedLeader', leader: outdated.id, term };
    const led = spans.flatMap((own) => own.findLast(({ role, from }) => role === 'leader' && from <= frame.time) ?? []);
    const last = led.reduce((a, b) => (b.term > a.term ? b : a), led[0]);
    const server = last && frame.servers[last.server - 1];
    const fallen = server && !isUp(server) && server.term === last.term ? server.id : null;
    return { type: 'leaderless', fallen, isPaused: server?.status === 'paused' };
  }
  const away = frame.servers.filter(
    (one) => isMember(leader.configuration, one.id) && !(isUp(one) && talksTo(frame, one.id, leader.id)),
  );
  const climbing = away.filter((one) => isUp(one) && one.term > leader.term && !reachesMajority(frame, one));
  if (climbing.length > 0) return { type: 'termClimbs', servers: climbing.map(({ id }) => id) };
  const how = (['crashed', 'paused'] as const).find((one) => away.every(({ status }) => status === one));
  if (away.length > 0)
    return { type: 'away', servers: away.map(({ id }) => id), how: how ?? 'unreachable', leader: leader.id };
  return { type: frame.clients.some(({ interval }) => interval > 0) ? 'stream' : 'heartbeats', leader: leader.id };
}

/** A restart or a repair that leaves nothing to catch up with. */
function mended(trace: Trace, frame: Frame, recorded: ActionOfRun): Situation | null {
  const { action } = recorded;
  if (ableLeaderOf(frame) === undefined) return null;
  if (action.type === 'heal') return { type: 'healed' };
  if (action.type !== 'restart' || frame.wiped.includes(action.server)) return null;
  // A restart does nothing to a server that is running or paused.
  const wasCrashed = frameBefore(trace, recorded).servers[action.server - 1]?.status === 'crashed';
  return wasCrashed ? { type: 'back', server: action.server } : null;
}

function snapshotTaken({ servers }: Frame, action: ActionOfRun['action']): Situation | null {
  if (action.type !== 'compact' || action.server > servers.length) return null;
  const { id, base } = servers[action.server - 1];
  return base === 0 ? null : { type: 'snapshotTaken', server: id, index: base };
}

function snapshotSent(frame: Frame): Situation | null {
  const leader = ableLeaderOf(frame)?.id;
  const sent = frame.messages.find(
    ({ mark, from, to }) =>
      mark === 'snapshot' && from === leader && isUp(frame.servers[to - 1]) && talksTo(frame, from, to),
  );
  return sent === undefined ? null : { type: 'snapshotSent', server: sent.to, leader: sent.from };
}

function lostMessage(trace: Trace, at: Microseconds): Situation | null {
  const transition = transitionAt(trace, at);
  const lost = transition?.action?.type === 'drop' ? transition.events.find((event) => event.type === 'lose') : null;
  if (lost == null || !isServerToServerPacket(lost.flight.packet)) return null;
  const { packet } = lost.flight;
  return { type: 'lostMessage', symbol: trace.kit.appearanceOf(packet).mark, from: packet.from, to: packet.to };
}

/** How far the last action has come, if it adds or removes one server. */
function newMembers(trace: Trace, frame: Frame, recorded: ActionOfRun, since: Microseconds): Situation | null {
  const { at, action } = recorded;
  if (action.type === 'addServer') return at < since ? null : { type: 'spare', server: frame.servers.length };
  const before = frameBefore(trace, recorded);
  if (action.type !== 'changeMembers' || action.joint || action.server > before.servers.length) return null;
  const old = membersOf(before.servers[action.server - 1].configuration);
  const joining = action.voters.find((id) => !old.includes(id));
  const server = joining ?? old.find((id) => !action.voters.includes(id));
  if (server === undefined) return null;
  const done = frame.servers.find(
    ({ configuration, configurationIndex, commitIndex }) =>
      configurationIndex <= commitIndex && String(membersOf(configuration)) === String(action.voters),
  );
  if (done !== undefined) {
    const isNews = transitionsBetween(trace, Math.max(since, at), frame.time).some(
      ({ before: old, after }) =>
        after?.role === 'leader' &&
        (old?.commitIndex ?? 0) < done.configurationIndex &&
        done.configurationIndex <= (after.commitIndex ?? 0),
    );
    return isNews ? { type: joining === undefined ? 'left' : 'joined', server, members: action.voters.length } : null;
  }
  const leader = frame.servers[action.server - 1];
  const isUnderWay =
    leader.role === 'leader' &&
    (leader.leaderActivity?.catchUp != null || leader.configurationIndex > leader.commitIndex);
  return joining !== undefined && isUnderWay ? { type: 'joining', server } : null;
}
