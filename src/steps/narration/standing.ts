/** Describes the cluster's overall state, apart from any activity: who the leader is, and who can reach whom. */
import { isMember, isQuorum, type ServerId } from '../../engine/cluster-model';
import { isOptionOn } from '../../engine/protocols/raft/effective-options';
import type { RaftOptions } from '../../engine/raft';
import { isLinkCut } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, leadersOf, reachesMajority, talksTo } from '../../engine/trace/reach';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { firstSpan, isShutOut, lastReigns } from './elections';

/** Describes a cluster that has no working majority, several leaders, or a leader that's cut off. Otherwise null. */
export function withoutOneLeader(trace: Trace, frame: Frame): Situation | null {
  const { servers } = frame;
  const leaders = leadersOf(frame);
  const [newest] = leaders;
  if (!servers.some((server) => reachesMajority(frame, server))) {
    const { configuration } = newest ?? servers.reduce((a, b) => (b.log.index > a.log.index ? b : a));
    const up = servers.filter(isUp).map(({ id }) => id);
    // Counting servers would mislead if some of them don't vote, or if it takes two majorities.
    const isCountable = configuration.next === null && configuration.voters.length === servers.length;
    if (up.length > 0 && (!isCountable || isQuorum(configuration, up))) return { type: 'noMajority' };
    const isPaused = servers.some(({ status }) => status === 'paused');
    return { type: 'tooFewUp', down: servers.length - up.length, all: servers.length, isPaused };
  }
  if (leaders.length > 1) {
    const able = leaders.filter((one) => reachesMajority(frame, one, (other) => isUp(other) && other.term <= one.term));
    return {
      type: 'twoLeaders',
      leaders: leaders.map(({ id, term }) => ({ id, term })).reverse(),
      able: able.length > 1 ? 'several' : (able[0]?.id ?? null),
      decidedAt: firstSpan(trace, newest, 'leader')?.from,
    };
  }
  return newest && isUp(newest) && !reachesMajority(frame, newest) ? { type: 'leaderCutOff', leader: newest.id } : null;
}

/** The fallback description, which says whether there's a working leader and which followers it can't reach. */
export function routine(trace: Trace, frame: Frame): Situation {
  const leader = ableLeaderOf(frame);
  if (leader === undefined) {
    const [outdated] = leadersOf(frame);
    const term = Math.max(...frame.servers.map((one) => one.term));
    if (outdated && isUp(outdated)) return { type: 'outdatedLeader', leader: outdated.id, term };
    const [last] = lastReigns(trace, frame);
    const server = outdated ?? (last?.term === term ? frame.servers[last.server - 1] : undefined);
    const fallen = server && !isUp(server) ? server.id : null;
    return { type: 'leaderless', fallen, isPaused: server?.status === 'paused', hadLeader: last !== undefined };
  }
  const followers = frame.servers.filter((one) => one !== leader && isMember(leader.configuration, one.id));
  const away = followers.filter((one) => !(isUp(one) && talksTo(frame, one.id, leader.id)));
  const stranded = away.filter((one) => isUp(one) && !reachesMajority(frame, one));
  const climbing = stranded.filter(({ term }) => term > leader.term);
  if (climbing.some(({ role }) => role === 'candidate') && !frame.options.preVote)
    return { type: 'termClimbs', servers: climbing.map(({ id }) => id) };
  if (stranded.some(({ role }) => role === 'precandidate') && isOptionOn(frame.options as RaftOptions, 'preVote'))
    return { type: 'termStays', servers: stranded.map(({ id }) => id) };
  const how = (['crashed', 'paused'] as const).find((one) => away.every(({ status }) => status === one));
  if (away.length > 0)
    return { type: 'away', servers: away.map(({ id }) => id), how: how ?? 'unreachable', leader: leader.id };
  const ignored = frame.servers.filter(
    (one) => one.role === 'candidate' && isUp(one) && talksTo(frame, one.id, leader.id) && isShutOut(frame, one),
  );
  if (ignored.length > 0) return { type: 'ignored', servers: ignored.map(({ id }) => id), leader: leader.id };
  const decidedAt = firstSpan(trace, leader, 'leader')?.from;
  if (followers.length === 0) return { type: 'alone', leader: leader.id, decidedAt };
  const isBusy = frame.clients.some(({ interval }) => interval > 0);
  return { type: isBusy ? 'stream' : 'heartbeats', leader: leader.id, decidedAt };
}

/** Describes the link from one server to another if it's broken, and otherwise returns null. */
export function brokenLink(frame: Frame, from: ServerId, to: ServerId): Situation | null {
  const { network, servers } = frame;
  if (from === to || !servers[from - 1] || !servers[to - 1] || !isLinkCut(network, from, to)) return null;
  const leaders = leadersOf(frame).map(({ id }) => id);
  const isUnled = (id: ServerId, other: ServerId) =>
    String(leaders) === String(other) && isUp(servers[id - 1]) && isLinkCut(network, other, id);
  const unled = isUnled(to, from) ? to : isUnled(from, to) ? from : null;
  const isOneWay = !isLinkCut(network, to, from);
  return {
    type: 'brokenLink',
    from: isOneWay ? from : Math.min(from, to),
    to: isOneWay ? to : Math.max(from, to),
    isOneWay,
    unled,
  };
}

/** Describes the broken link, if exactly one pair of running servers can't communicate. */
export function onlyBrokenLink(frame: Frame): Situation | null {
  const up = frame.servers.filter(isUp).map(({ id }) => id);
  const cuts = up.flatMap((from) =>
    up.filter((to) => to !== from && isLinkCut(frame.network, from, to)).map((to) => [from, to]),
  );
  return new Set(cuts.flat()).size === 2 ? brokenLink(frame, cuts[0][0], cuts[0][1]) : null;
}
