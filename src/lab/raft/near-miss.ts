/** Looks for a small piece of bad luck that would have made a run depend on a rule. */
import { isRuleOn } from '../../engine/protocols/rule-state';
import { lastActionTime, MILLISECOND, type Microseconds } from '../../engine/sim';
import { hostsWithElectionTimer } from '../../engine/sim/election-timer-actions';
import {
  formatLuck,
  type LuckStory,
  type Mishap,
  TESTED_RULES,
  type TestedRule,
} from '../../engine/trace/compare/bad-luck';
import { compareNearMiss } from '../../engine/trace/compare/compared-runs';
import type { RaftHarm } from '../../engine/trace/compare/harm';
import { timeoutAt } from '../../engine/trace/compare/replay';
import { freeTimeFrom } from '../../engine/trace/compare/switch-rule';
import { FAULTS } from '../../engine/trace/faults';
import { frameAt } from '../../engine/trace/frame-at';
import { ableLeaderOf, isUp, leadersOf, reachesMajority, talksTo } from '../../engine/trace/reach';
import { clusterAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';

export interface NearMiss {
  readonly rule: TestedRule;
  /** The bad luck, as it's written in a link. */
  readonly luck: string;
  readonly story: LuckStory;
  /** What goes wrong with the bad luck and without the rule. */
  readonly harm: RaftHarm;
}

/** Each try simulates two runs, so a long run gets only this many of each kind, starting from its end. */
const MAX_TRIES = 8;

/** @param trace a run with a safety monitor and no violations up to `until` */
export function* findNearMiss(trace: RaftTrace, until: Microseconds): Generator<null, NearMiss | null, void> {
  for (const [type, mishapsIn] of KINDS) {
    const rule = TESTED_RULES[type];
    let tries = isRuleOn(trace.run, rule) ? MAX_TRIES : 0;
    for (const mishaps of mishapsIn(trace, until)) {
      if (tries <= 0) break;
      const luck = formatLuck(mishaps);
      const runs = compareNearMiss(trace as Trace, rule, luck);
      if (runs?.nearMiss === undefined) continue;
      tries--;
      const { harms, decisions } = runs.contrast;
      const [own, harm] = harms;
      const isProven = own === null && decisions.every((one) => one !== null && one.at > mishaps[0].at);
      if (isProven && harm !== null && harm.type !== 'violation' && runs.nearMiss.type === type)
        if (mishaps.every((one) => isAlike(runs.traces as RaftTrace[], one) && isPrompt(runs.traces, one)))
          return { rule, luck, story: runs.nearMiss, harm };
      yield null;
    }
  }
  return null;
}

/** Whether a mishap finds every server in the same role and term in both runs, so that it means the same in each. */
function isAlike(traces: readonly RaftTrace[], { at }: Mishap): boolean {
  const [one, other] = traces.map((trace) =>
    clusterAt(trace, at - 1).hosts.map(({ server }) => [server.role, server.currentTerm]),
  );
  return String(one) === String(other);
}

/** Whether a timeout happens when it's meant to in both runs. A server that's writing to disk handles it afterward. */
const isPrompt = (traces: readonly Trace[], { type, server, at }: Mishap): boolean =>
  type !== 'timeout' ||
  traces.every((trace) =>
    transitionsBetween(trace, at, at + MILLISECOND / 10).some(
      (one) => one.kind === 'electionTimeout' && one.server === server,
    ),
  );

type Candidates = (trace: RaftTrace, until: Microseconds) => Iterable<readonly Mishap[]>;

const mishap = (trace: RaftTrace, type: Mishap['type'], server: number, time: Microseconds): Mishap => ({
  type,
  server,
  at: freeTimeFrom(time, 1, trace.run, trace as Trace),
});

const timesOf = ({ run }: RaftTrace, types: readonly string[], until: Microseconds): Microseconds[] =>
  run.actions.flatMap(({ at, action }) => (at < until && types.includes(action.type) ? at : [])).reverse();

/** A client writes to a leader that has just been cut off. */
function* writesToCutOffLeader(trace: RaftTrace, until: Microseconds) {
  for (const at of timesOf(trace, ['partition', 'isolate', 'cut'], until))
    for (const { id } of leadersOf(frameAt(trace, at))) yield [mishap(trace, 'write', id, at + MILLISECOND)];
}

/** The servers that an action puts back in touch with the leader, with the time. */
function returns(trace: RaftTrace, until: Microseconds) {
  return timesOf(trace, ['restart', 'resume', 'heal', 'rejoin', 'repair'], until).flatMap((at) => {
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
function* timeoutsOf(trace: RaftTrace, server: number, back: Microseconds) {
  const { hosts, network } = clusterAt(trace, back);
  const isOutdated = hosts.some((other) => other.server.currentTerm > hosts[server - 1].server.currentTerm);
  const { min, max } = network.quality.latency;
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

function* earlyTimeouts(trace: RaftTrace, until: Microseconds) {
  for (const { server, at } of returns(trace, until)) yield* timeoutsOf(trace, server, at);
}

/** A server misses a write, which is sent just in time to be committed before the server is back. */
function* missedWrites(trace: RaftTrace, until: Microseconds) {
  for (const { server, at } of returns(trace, until)) {
    const left = timesOf(trace, FAULTS, at)[0] ?? at;
    const sent = Math.max(left + 1, at - 5 * clusterAt(trace, at).network.quality.latency.max);
    const write = mishap(trace, 'write', ableLeaderOf(frameAt(trace, sent))?.id ?? server, sent);
    for (const timeouts of timeoutsOf(trace, server, at)) yield [write, ...timeouts];
  }
}

/** A server that the reader left crashed restarts and times out. If it isn't behind, it first misses a write. */
function* restarts(trace: RaftTrace) {
  const acted = lastActionTime(trace.run);
  const { hosts, network } = clusterAt(trace, acted);
  const leader = ableLeaderOf(frameAt(trace, acted))?.id;
  for (const { id } of hosts.filter(({ status }) => status === 'crashed')) {
    const restart = mishap(trace, 'restart', id, acted + 5 * network.quality.latency.max);
    for (const writes of leader ? [[], [mishap(trace, 'write', leader, acted + MILLISECOND)]] : [[]])
      for (const timeouts of timeoutsOf(trace, id, restart.at)) yield [...writes, restart, ...timeouts];
  }
}

/** In an election that the reader caused, one of the next servers to time out does so together with the first. */
function* ties(trace: RaftTrace, until: Microseconds) {
  const fault = timesOf(trace, FAULTS, until).at(-1) ?? until;
  const timeouts = transitionsBetween(trace, fault, until).filter(({ kind }) => kind === 'electionTimeout');
  for (const { at, server } of timeouts.toReversed()) {
    const frame = frameAt(trace, at);
    if (server === null || ableLeaderOf(frameAt(trace, at - 1)) !== undefined) continue;
    const ids = hostsWithElectionTimer(clusterAt(trace, at))
      .map(({ id }) => id)
      .filter((id) => id !== server && talksTo(frame, id, server));
    if (reachesMajority(frame, frame.servers[server - 1]))
      for (const id of ids.slice(0, 2)) yield [mishap(trace, 'timeout', id, at + 1)];
  }
}

/** Two followers time out together, in time for their election to end before the network heals. */
function* timeoutsWhileCutOff(trace: RaftTrace, until: Microseconds) {
  for (const healed of timesOf(trace, ['heal', 'rejoin', 'repair'], until)) {
    const cut = timesOf(trace, FAULTS, healed)[0] ?? healed;
    const at = Math.max(cut + 1, healed - 3 * clusterAt(trace, healed).network.quality.latency.max);
    const frame = frameAt(trace, at);
    const [one, ...others] = hostsWithElectionTimer(clusterAt(trace, at))
      .map(({ id }) => id)
      .filter((id) => reachesMajority(frame, frame.servers[id - 1]));
    // One of them may be writing to disk at first.
    for (const time of [at, at + 2 * MILLISECOND]) {
      const first = mishap(trace, 'timeout', one, time);
      for (const other of others) yield [first, mishap(trace, 'timeout', other, first.at + 1)];
    }
  }
}

/** The kinds that say the most about what the reader did come first. */
const KINDS: readonly (readonly [LuckStory['type'], Candidates])[] = [
  ['cutOff', writesToCutOffLeader],
  ['behind', earlyTimeouts],
  ['tie', ties],
  ['blip', timeoutsWhileCutOff],
  ['absent', missedWrites],
  ['down', restarts],
];
