/**
 * The kinds of near miss. Each one proposes bad luck for a run and says what really happened instead. A link's `luck`
 * is looked up among the same proposals, so a kind may gain proposals but must keep the ones that it has.
 */
import { entriesBetween, type Log, type ServerId } from '../../cluster-model';
import { isUpToDate } from '../../raft/log';
import { lastActionTime, latencyAcross, MILLISECOND, type Microseconds } from '../../sim';
import { hostsWithElectionTimer } from '../../sim/election-timer-actions';
import { FAULTS } from '../faults';
import { frameAt } from '../frame-at';
import { ableLeaderOf, isUp, leadersOf, reachesMajority, talksTo } from '../reach';
import { clusterAt, extendTrace, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { formatLuck, type Mishap } from './bad-luck';
import { aftermathOf, timeoutAt } from './replay';
import { freeTimeFrom } from './shared-actions';

/** The facts of each kind of near miss. In each, `server` is the one that has the bad luck. */
export interface LuckFacts {
  /** `rival` timed out while `left` remained on the server's timer. With bad luck, they time out together. */
  tie: { readonly rival: ServerId; readonly left: Microseconds; readonly hasWon: boolean };
  /** The server had fallen behind, and caught up before its timer ran out. With bad luck, it times out first. */
  behind: { readonly timeouts: number };
  /** The server missed nothing while it was away. With bad luck, it misses a write and times out when it's back. */
  absent: { readonly timeouts: number };
  /** The server stayed down. With bad luck, it restarts and times out, and first misses a write if it isn't behind. */
  down: { readonly timeouts: number; readonly missesWrite: boolean };
  /** The server was a leader without a majority, and got no writes. With bad luck, it gets one. */
  cutOff: object;
  /** `leader` was cut off too briefly for anyone to time out. With bad luck, the server and `rival` both do. */
  blip: { readonly rival: ServerId; readonly leader: ServerId };
}

export type LuckStory = {
  [Type in keyof LuckFacts]: { readonly type: Type; readonly server: ServerId } & LuckFacts[Type];
}[keyof LuckFacts];

export interface BadLuck {
  readonly mishaps: readonly Mishap[];
  readonly story: LuckStory;
  /** When the events that the story reports are over. Absent if it reports only the reader's own moves. */
  readonly knownAt?: Microseconds;
}

/** Each kind's proposals and the rule that they put to the test. Those that say the most about the run come first. */
export const NEAR_MISS_KINDS = [
  { rule: 'countSentAsAcked', propose: cutOff },
  { rule: 'noElectionRestriction', propose: behind },
  { rule: 'voteTwice', propose: tie },
  { rule: 'voteTwice', propose: blip },
  { rule: 'noElectionRestriction', propose: absent },
  { rule: 'noElectionRestriction', propose: down },
] as const;

export type TestedRule = (typeof NEAR_MISS_KINDS)[number]['rule'];

/** The bad luck that a link names, or null if it isn't a near miss of this run. */
export function badLuckNamed(luck: string, trace: RaftTrace): BadLuck | null {
  if ((trace.run.config.groups ?? 1) > 1) return null;
  for (const latencyOf of [latencyAcross, latencyInOlderLinks])
    for (const { propose } of NEAR_MISS_KINDS)
      for (const one of propose(trace, latencyOf)) if (formatLuck(one.mishaps) === luck) return one;
  return null;
}

/** Older links timed their bad luck without the distance between sites. */
const latencyInOlderLinks: typeof latencyAcross = ({ quality }) => quality.latency;

/** A client writes to a leader that has just been cut off, and that really got no writes. */
function* cutOff(trace: RaftTrace): Iterable<BadLuck> {
  for (const at of timesOf(trace, ['partition', 'isolate', 'cut'])) {
    for (const { id } of leadersOf(frameAt(trace, at))) {
      const write = mishap(trace, 'write', id, at + MILLISECOND);
      const frame = frameAt(trace, write.at);
      const leader = frame.servers[id - 1];
      if (leader.role !== 'leader' || !isUp(leader) || reachesMajority(frame, leader)) continue;
      const later = transitionsBetween(trace, write.at, endOf(trace));
      const { log } =
        later.findLast(({ after }) => after?.role === 'leader' && after.currentTerm === leader.term)?.after ?? leader;
      if (entriesBetween(log, leader.commitIndex + 1, log.index).every(({ command }) => command.type !== 'client'))
        yield { mishaps: [write], story: { type: 'cutOff', server: id } };
    }
  }
}

/** A server that has fallen behind times out as soon as it's back, although it really caught up first. */
function* behind(trace: RaftTrace, latencyOf = latencyAcross): Iterable<BadLuck> {
  for (const { server, at: back } of returns(trace)) {
    for (const mishaps of timeoutsOf(trace, server, back, latencyOf)) {
      const [{ at }] = mishaps;
      const { status, server: state } = clusterAt(trace, at - 1).hosts[server - 1];
      if (status !== 'up' || isLevelAt(trace, state.log, at - 1)) continue;
      const next = transitionsBetween(trace, at, endOf(trace)).find(
        ({ server: id, kind, after }) =>
          id === server && after !== null && (kind === 'electionTimeout' || isLevelAt(trace, after.log, at - 1)),
      );
      if (next?.kind === 'deliver')
        yield { mishaps, story: { type: 'behind', server, timeouts: mishaps.length }, knownAt: next.at };
    }
  }
}

/** In an election that the reader caused, one of the next servers to time out does so together with the first. */
function* tie(trace: RaftTrace): Iterable<BadLuck> {
  const end = endOf(trace);
  const timeouts = transitionsBetween(trace, timesOf(trace, FAULTS).at(-1) ?? end, end).filter(
    ({ kind }) => kind === 'electionTimeout',
  );
  for (const { at, server: rival, after } of timeouts.toReversed()) {
    const frame = frameAt(trace, at);
    if (rival === null || ableLeaderOf(frameAt(trace, at - 1)) || !reachesMajority(frame, frame.servers[rival - 1]))
      continue;
    const win = transitionsBetween(trace, at, at + timeoutAt(trace, at)).find(
      (one) => one.server === rival && one.after?.role === 'leader' && one.after.currentTerm === after?.currentTerm,
    );
    const next = hostsWithElectionTimer(clusterAt(trace, at)).filter(
      ({ id }) => id !== rival && talksTo(frame, id, rival),
    );
    yield* next.slice(0, 2).map(
      ({ id: server, electionAt }): BadLuck => ({
        mishaps: [mishap(trace, 'timeout', server, at + 1)],
        story: { type: 'tie', server, rival, left: electionAt - at, hasWon: win !== undefined },
        knownAt: win?.at ?? at,
      }),
    );
  }
}

/**
 * Two followers time out together, in time for their election to end before the network heals. The leader really had
 * its majority back before any timeout.
 */
function* blip(trace: RaftTrace, latencyOf = latencyAcross): Iterable<BadLuck> {
  const { actions } = trace.run;
  for (const healed of timesOf(trace, ['heal', 'rejoin', 'repair'])) {
    const cut = timesOf(trace, FAULTS, healed)[0] ?? healed;
    const at = Math.max(cut + 1, healed - 3 * latencyOf(clusterAt(trace, healed).network).max);
    const frame = frameAt(trace, at);
    const [leader] = leadersOf(frame);
    if (!leader || reachesMajority(frame, leader)) continue;
    const since = actions.findLast((one) => one.at < at)?.at ?? 0;
    const back = actions.find((one) => one.at > at && ableLeaderOf(frameAt(trace, one.at))?.id === leader.id);
    if (!back || transitionsBetween(trace, since, back.at).some(({ kind }) => kind === 'electionTimeout')) continue;
    const [rival, ...others] = hostsWithElectionTimer(clusterAt(trace, at))
      .map(({ id }) => id)
      .filter((id) => reachesMajority(frame, frame.servers[id - 1]));
    // One of them may be writing to disk at first.
    for (const time of [at, at + 2 * MILLISECOND].filter((one) => one < back.at)) {
      const first = mishap(trace, 'timeout', rival, time);
      for (const server of others)
        yield {
          mishaps: [first, mishap(trace, 'timeout', server, first.at + 1)],
          story: { type: 'blip', server, rival, leader: leader.id },
        };
    }
  }
}

/** A server that really missed nothing misses a write, which is sent just in time to be committed before it's back. */
function* absent(trace: RaftTrace, latencyOf = latencyAcross): Iterable<BadLuck> {
  for (const { server, at: back } of returns(trace)) {
    const left = timesOf(trace, FAULTS, back)[0] ?? back;
    const sent = Math.max(left + 1, back - 5 * latencyOf(clusterAt(trace, back).network).max);
    const frame = frameAt(trace, sent);
    const [leader, away] = [ableLeaderOf(frame), frame.servers[server - 1]];
    if (!leader || (isUp(away) && (talksTo(frame, leader.id, server) || reachesMajority(frame, away)))) continue;
    const write = mishap(trace, 'write', leader.id, sent);
    const next = transitionsBetween(trace, write.at, endOf(trace)).find(
      ({ flight }) =>
        flight?.packet.type === 'AppendEntries' && flight.packet.to === server && flight.packet.entries.length > 0,
    );
    for (const timeouts of timeoutsOf(trace, server, back, latencyOf)) {
      const [{ at }] = timeouts;
      // An entry that's still on its way to the server hasn't been missed, unless an earlier copy was lost.
      const isOnItsWay =
        next?.after && next.at > at && isLevelAt(trace, away.log, write.at) && isLevelAt(trace, next.after.log, at - 1);
      if (write.at < at && (isOnItsWay || isLevelAt(trace, away.log, at - 1)))
        yield { mishaps: [write, ...timeouts], story: { type: 'absent', server, timeouts: timeouts.length } };
    }
  }
}

/** A server that the reader left crashed restarts and times out. If it isn't behind, it first misses a write. */
function* down(trace: RaftTrace, latencyOf = latencyAcross): Iterable<BadLuck> {
  const acted = lastActionTime(trace.run);
  const { hosts, network } = clusterAt(trace, acted);
  const leader = ableLeaderOf(frameAt(trace, acted + MILLISECOND))?.id;
  for (const { id: server, server: state } of hosts.filter(({ status }) => status === 'crashed')) {
    const restart = mishap(trace, 'restart', server, acted + 5 * latencyOf(network).max);
    const before = [
      ...(isLevelAt(trace, state.log, restart.at) ? [] : [[]]),
      ...(leader ? [[mishap(trace, 'write', leader, acted + MILLISECOND)]] : []),
    ];
    for (const writes of before)
      for (const timeouts of timeoutsOf(trace, server, restart.at, latencyOf))
        yield {
          mishaps: [...writes, restart, ...timeouts],
          story: { type: 'down', server, timeouts: timeouts.length, missesWrite: writes.length > 0 },
        };
  }
}

const mishap = (trace: RaftTrace, type: Mishap['type'], server: number, time: Microseconds): Mishap => ({
  type,
  server,
  at: freeTimeFrom(time, 1, trace.run, trace as Trace),
});

/** When the reader's actions of these types happened, the latest first. */
const timesOf = ({ run }: RaftTrace, types: readonly string[], before = Number.POSITIVE_INFINITY): Microseconds[] =>
  run.actions.flatMap(({ at, action }) => (at < before && types.includes(action.type) ? at : [])).reverse();

/** The servers that an action puts back in touch with the leader, with the time. */
function returns(trace: RaftTrace) {
  return timesOf(trace, ['restart', 'resume', 'heal', 'rejoin', 'repair']).flatMap((at) => {
    const [before, after] = [frameAt(trace, at - 1), frameAt(trace, at)];
    const leader = ableLeaderOf(after)?.id ?? 0;
    const wasAway = (id: number) => !isUp(before.servers[id - 1]) || !talksTo(before, leader, id);
    return after.servers.flatMap(({ id }) => (leader > 0 && id !== leader && wasAway(id) ? { server: id, at } : []));
  });
}

/**
 * A server times out as soon as it's back. If it has missed a term, its first election is for a term that's already
 * taken, so it needs a second one.
 */
function* timeoutsOf(trace: RaftTrace, server: number, back: Microseconds, latencyOf: typeof latencyAcross) {
  const { hosts, network } = clusterAt(trace, back);
  const isOutdated = hosts.some((other) => other.server.currentTerm > hosts[server - 1].server.currentTerm);
  const { min, max } = latencyOf(network);
  const next = transitionsBetween(trace, back, back + timeoutAt(trace as Trace, back)).find(
    (one) => one.server === server && one.after?.log !== one.before?.log,
  );
  // A short wait is easier to follow, unless the leader's next message arrives first. And if the missed write isn't
  // committed yet, only the last moment before the server catches up is late enough.
  const times = [back + Math.ceil(min / 2), back + 2, ...(next ? [Math.max(back + 2, next.at - 100)] : [])];
  for (const [i, time] of times.entries()) {
    if (time >= hosts[server - 1].electionAt) continue;
    const first = mishap(trace, 'timeout', server, time);
    const again = first.at + MILLISECOND + (i === 0 ? 2 * max : 0);
    yield isOutdated ? [first, mishap(trace, 'timeout', server, again)] : [first];
  }
}

/** Whether a log is as up to date as every server's. */
const isLevelAt = (trace: RaftTrace, { term, index }: Log, time: Microseconds): boolean =>
  clusterAt(trace, time).hosts.every(({ server }) => isUpToDate(term, index, server.log));

function endOf(trace: RaftTrace): Microseconds {
  extendTrace(trace, lastActionTime(trace.run));
  return lastActionTime(trace.run) + aftermathOf(trace as Trace);
}
