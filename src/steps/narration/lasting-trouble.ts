/** When trouble persists, this names the setting behind it instead of narrating one failed election after another. */
import { isMember } from '../../engine/cluster-model';
import {
  type Action,
  canExchange,
  defaultRunConfig,
  directedLinkIndex,
  hasHungDisk,
  isLinkCut,
  isServerToServerPacket,
  isSlow,
  latencyAcross,
  type Microseconds,
  moveAt,
  movesOf,
  qualityOfLink,
  shortTimeoutOf,
} from '../../engine/sim';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, hasMajority, isUp, leadersOf, missingHalfOf, reachesMajority } from '../../engine/trace/reach';
import { isAvailableAt } from '../../engine/trace/service-record';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { Situation, Trouble } from '../../i18n/situation-text-params';
import { firstSpan, troublemaker } from './elections';
import { justDone, newsSince, type RecentEvent, situationAt } from './situation';

type Usual = Situation | RecentEvent;

/** The situations that come and go while a cluster struggles, without saying why it does. */
const SYMPTOMS: readonly Usual['type'][] = [
  'leaderless',
  'outdatedLeader',
  'election',
  'preVote',
  'awaitingVotes',
  'splitVote',
  'staleCandidate',
  'elected',
  'recovered',
  'deposed',
  'twoLeaders',
  'heartbeats',
  'stream',
  'away',
  'termStays',
  'ignored',
  'brokenLink',
  'catchingUp',
  'copying',
  'changing',
  'changeDropped',
  'reading',
  'event',
];

export const isSymptom = (usual: Usual): boolean =>
  SYMPTOMS.includes(usual.type) || (usual.type === 'unanswered' && usual.remedy === undefined);

/** Loss rates in millionths. `harmful` explains repeated elections, and no leader survives `crippling` for long. */
const LOSS = { harmful: 200_000, crippling: 500_000 };

const losesEverything = ({ network }: Frame): boolean =>
  [network.quality, ...Object.values(network.links)].every((link) => link == null || link.loss === 1_000_000);

/**
 * The action that restores the default latency, unless the timeouts are too short even for that. Sites can't move
 * closer together, so they get longer timeouts instead.
 */
function remedyForSlowness(frame: Frame, roundTrip: Microseconds): Action | undefined {
  if (frame.network.sites)
    return { type: 'setTiming', timing: { ...frame.timing, electionMin: 3 * roundTrip, electionMax: 6 * roundTrip } };
  const { latency } = defaultRunConfig().network;
  return isSlow(frame, latency) ? undefined : { type: 'setNetwork', quality: { ...frame.network.quality, latency } };
}

/** @param jumps whether the reader jumps through the run instead of watching it play */
export function troubleOrSituationAt(trace: Trace, frame: Frame, jumps = false): Usual | Trouble {
  const done = justDone(trace, frame);
  if (done !== null) return oneMajority(frame, done) ?? done;
  const usual = situationAt(trace, frame, jumps);
  if (usual.type === 'event' && usual.transition.action !== null) return usual;
  const lasting = isSymptom(usual) ? (totalLoss(trace, frame) ?? unrest(trace, frame, usual)) : null;
  const stalled = lasting ?? stalledLeader(trace, frame, usual);
  return stalled ?? lostReplies(frame, usual) ?? oneMajority(frame, usual) ?? shakyLeader(frame, usual) ?? usual;
}

/** The situations whose sentences suggest that the leader can commit. */
const WORKING: readonly Usual['type'][] = ['heartbeats', 'stream', 'alone', 'away', 'copying', 'changing'];

/** Explains why the cluster is unavailable although its leader is connected to a majority. */
function stalledLeader(trace: Trace, frame: Frame, usual: Usual): Trouble | null {
  const leader = WORKING.includes(usual.type) ? ableLeaderOf(frame) : undefined;
  if (!leader || isAvailableAt(trace, frame.time)) return null;
  const answers = (one: ServerView) =>
    isUp(one) && one.term <= leader.term && canExchange(frame.network, leader.id, one.id);
  if (!hasMajority(frame, leader, answers)) return { type: 'trouble', cause: 'silentLinks', leader: leader.id };
  const servers = clusterAt(trace as RaftTrace, frame.time)
    .hosts.filter(hasHungDisk)
    .map(({ id }) => id)
    .filter((id) => id === leader.id || (isMember(leader.configuration, id) && answers(frame.servers[id - 1])));
  return { type: 'trouble', cause: 'hungDisks', leader: leader.id, servers };
}

/** Under a joint configuration, "can't reach a majority" could contradict the number of servers that the reader sees. */
function oneMajority(frame: Frame, usual: Usual): Trouble | null {
  const ofServer = (server: number): Trouble | null => {
    const missing = missingHalfOf(frame, frame.servers[server - 1]);
    return missing && { type: 'trouble', cause: 'oneMajority', server, missing };
  };
  if (usual.type === 'leaderCutOff') return ofServer(usual.leader);
  if (usual.type === 'stuck' || usual.type === 'readWaits') return ofServer(usual.server);
  if (usual.type !== 'noMajority') return null;
  return [...leadersOf(frame), ...frame.servers].map(({ id }) => ofServer(id)).find(Boolean) ?? null;
}

/**
 * Detects a leader at risk. No server has timed out yet, but it would be wrong to say that heartbeats keep resetting
 * the timers.
 */
function shakyLeader(frame: Frame, usual: Usual): Trouble | null {
  if (usual.type !== 'heartbeats') return null;
  const { network } = frame;
  const isShaky = ({ latency, loss }: typeof network.quality) =>
    loss >= LOSS.harmful || frame.timing.heartbeat + latency.max - latency.min > shortTimeoutOf(frame.timing);
  const isAtRisk = frame.servers.some(({ id }) => {
    const link = directedLinkIndex(usual.leader, id);
    return id !== usual.leader && (network.holds[link] || isShaky(qualityOfLink(network, usual.leader, id)));
  });
  return isAtRisk ? { type: 'trouble', cause: 'shakyLeader', leader: usual.leader } : null;
}

function totalLoss(trace: Trace, frame: Frame): Trouble | null {
  const isSilent =
    losesEverything(frame) &&
    clusterAt(trace, frame.time).flights.every(
      ({ packet, dropReason }) => dropReason !== null || !isServerToServerPacket(packet),
    );
  if (!isSilent || frame.servers.some(({ majority }) => majority === 1)) return null;
  return { type: 'trouble', cause: 'totalLoss', leader: leadersOf(frame).find(isUp)?.id ?? null };
}

/**
 * Detects servers whose messages arrive but whose replies are lost. "Can't reach" would contradict what the reader
 * sees.
 */
function lostReplies(frame: Frame, usual: Usual): Trouble | null {
  const hears = (from: number) => (to: ServerView) =>
    isUp(to) && (to.id === from || !isLinkCut(frame.network, from, to.id));
  const isHeard = (one: ServerView) => isUp(one) && hasMajority(frame, one, hears(one.id));
  const deafLeader = (leader: number): Trouble | null =>
    isHeard(frame.servers[leader - 1]) ? { type: 'trouble', cause: 'deafLeader', leader } : null;
  if (losesEverything(frame) || frame.options.off.length > 0) return null;
  switch (usual.type) {
    case 'leaderCutOff':
      return deafLeader(usual.leader);
    case 'stuck':
    case 'readWaits':
      return deafLeader(usual.server);
    case 'noMajority':
      return frame.servers.some(isHeard) ? { type: 'trouble', cause: 'oneWayLinks' } : null;
    case 'away': {
      const { servers, leader } = usual;
      const isOneWay = servers.some((id) => hears(leader)(frame.servers[id - 1]));
      return isOneWay ? { type: 'trouble', cause: 'muteFollowers', servers, leader } : null;
    }
    default:
      return null;
  }
}

function roundTripAcross({ network }: Frame): Microseconds {
  const { min, max } = latencyAcross(network);
  return min + max;
}

/** The time from which to count elections, or null if a move is still news or a leader has lasted. */
function unrestSince(trace: Trace, frame: Frame): Microseconds | null {
  const { timing, network, time } = frame;
  const last = moveAt(trace.run, time);
  if (last !== undefined && last.at >= newsSince(trace, frame)) return null;
  const leader = ableLeaderOf(frame);
  const settling = 2 * (timing.electionMax + latencyAcross(network).max);
  if (leader && time - (firstSpan(trace, leader, 'leader')?.from ?? 0) > settling) return null;
  const changedAt =
    movesOf(trace.run).findLast(({ at, actions }) => at <= time && actions[0].action.type !== 'clientRequest')?.at ?? 0;
  return Math.max(changedAt, time - 4 * (timing.electionMax + roundTripAcross(frame)));
}

/** Detects elections that keep failing because the votes take longer than the timeouts. */
export function slowElections(trace: Trace, frame: Frame) {
  const since = isSlow(frame) && !ableLeaderOf(frame) ? unrestSince(trace, frame) : null;
  if (since === null || !keepsElecting(trace, frame, since)) return null;
  const [{ timing, network }, roundTrip] = [frame, roundTripAcross(frame)];
  return { type: 'trouble', cause: 'slowMessages', roundTrip, timing, hasSites: !!network.sites } as const;
}

/** Detects rivals that have tied in their last two elections, and whose identical timeouts will make them tie again. */
export function sameTimeouts(trace: Trace, frame: Frame) {
  const { time, timing } = frame;
  const since = ableLeaderOf(frame) || frame.options.off.length > 0 ? null : unrestSince(trace, frame);
  if (since === null || frame.network.quality.loss > 0) return null;
  const able = frame.servers.filter((one) => reachesMajority(frame, one));
  const term = Math.max(...able.map((one) => one.term)) - 1;
  const hadRole = (id: number, role: string, asked: number) =>
    trace.spans[id - 1].some((one) => one.role === role && one.term === asked && one.from <= time);
  const terms = [term - 1, term];
  const servers = able.map(({ id }) => id).filter((id) => terms.every((one) => hadRole(id, 'candidate', one)));
  const lastMove = moveAt(trace.run, time)?.at ?? 0;
  const isSinceMove = (id: number) =>
    trace.spans[id - 1].some((one) => one.term === term && one.role === 'candidate' && one.from > lastMove);
  if (
    servers.length < 2 ||
    !servers.every(isSinceMove) ||
    frame.servers.some(({ id }) => terms.some((one) => hadRole(id, 'leader', one)))
  )
    return null;
  const { electionTimeouts } = clusterAt(trace as RaftTrace, time);
  const ranges = servers.map(
    (id) => electionTimeouts?.[id] ?? { min: timing.electionMin, max: timing.electionMax - 1 },
  );
  const timeout = ranges[0].min;
  const isTied = ranges.every(({ min, max }) => min === timeout && max <= timeout) && !isSlow(frame);
  return isTied ? ({ type: 'trouble', cause: 'sameTimeouts', servers, timeout } as const) : null;
}

/** Finds the setting to blame while one election follows another. */
function unrest(trace: Trace, frame: Frame, usual: Usual): Situation | Trouble | null {
  const { timing, network, time } = frame;
  const { loss } = network.quality;
  const [since, leader, roundTrip] = [unrestSince(trace, frame), ableLeaderOf(frame), roundTripAcross(frame)];
  if (since === null) return null;
  if (keepsElecting(trace, frame, since)) {
    if (loss >= LOSS.crippling) return { type: 'trouble', cause: 'heavyLoss', loss };
    const slow = slowElections(trace, frame);
    if (slow) return { ...slow, remedy: remedyForSlowness(frame, roundTrip) };
    if (timing.heartbeat > shortTimeoutOf(timing) && hasHadLeader(trace, since, time))
      return { type: 'trouble', cause: 'rareHeartbeats', timing };
    if (leader === undefined && loss >= LOSS.harmful) return { type: 'trouble', cause: 'heavyLoss', loss };
    const culprit = troublemaker(trace, frame);
    if (culprit?.type === 'deaf' && culprit.replayWith !== undefined) return culprit;
  }
  const tied = sameTimeouts(trace, frame);
  if (tied) return tied;
  if (leader !== undefined || timing.electionMax - timing.electionMin > roundTrip) return null;
  // Servers with timeouts of their own don't draw from the cluster's range.
  if (Object.keys(clusterAt(trace as RaftTrace, time).electionTimeouts ?? {}).length > 0) return null;
  const isTied = usual.type === 'splitVote' || (usual.type === 'election' && usual.isAfterTie);
  return isTied ? { type: 'trouble', cause: 'similarTimeouts', timing } : null;
}

const hasHadLeader = ({ spans }: Trace, since: number, time: number): boolean =>
  spans.some((own) => own.some(({ role, from }) => role === 'leader' && since < from && from <= time));

function keepsElecting({ spans }: Trace, frame: Frame, since: number) {
  const { time, timing } = frame;
  const servers = frame.servers.filter((one) => reachesMajority(frame, one));
  const recent = servers.map(({ id }) => spans[id - 1].filter(({ from }) => since < from && from <= time));
  const terms = new Set(recent.flat().flatMap(({ role, term }) => (role === 'candidate' ? term : [])));
  // With PreVote, a failed attempt doesn't start a new term, so also look for a server that has been a pre-candidate
  // for too long.
  const isStuck = ({ id, role }: ServerView) =>
    role === 'precandidate' &&
    time - timing.electionMax > Math.max(since, spans[id - 1].findLast(({ from }) => from <= time)?.from ?? 0);
  return terms.size > 1 || servers.some(isStuck);
}
