/**
 * Automatic speed, which is slow enough to follow a heartbeat and slower around decisive moments. It's a pure function
 * of the trace and the time, so it finds upcoming moments by simulating ahead.
 */

import type { MessageSymbol } from '../cluster-model';
import {
  type AnyCluster,
  type AnyTransition,
  isLinkCut,
  isServerToServerPacket,
  latencyAcross,
  MILLISECOND,
  type Microseconds,
  meanOf,
  SLICE_EVENTS,
  type Timing,
} from '../sim';
import { clamp, memoize } from '../utils';
import { actionsOfType } from './actions-of-type';
import { commitIndexAdvance, leaderSteppedDown, truncatedEntriesOf } from './explain/detect-server-changes';
import { isNarratedInRounds, isSameRound, roundEventIdOf } from './explain/protocol-rounds';
import type { ProtocolKit } from './protocol-kit';
import { keyMomentOf, rolePeriodAt } from './record-key-moments';
import { clusterAt, isImportedRecording, transitionsBetween } from './trace-operations';
import type { KeyMomentType, Trace } from './trace-types';
import { usualLatencyOf } from './usual-latency';

/** A moment worth slowing down for. */
interface DecisiveMoment {
  readonly at: Microseconds;
  /** How decisive the moment is, up to 1. It's 0 if it only matters as part of an election, a request, or a round. */
  readonly weight: number;
  /** The kind of moment. An election lasts from `election` to `leader`, or to the last `vote` if nobody wins. */
  readonly mark: KeyMomentType | 'vote' | 'answer' | 'commitAlone' | null;
  /** The transition, if it begins or ends a round of a protocol that is narrated in rounds. */
  readonly round: AnyTransition | null;
}

/**
 * Playback speeds, as virtual time divided by real time, for the default heartbeat interval. `calm` applies far from
 * all events, and `decisive` at the most decisive moments.
 */
interface Gear {
  readonly calm: number;
  readonly decisive: number;
  /** The minimum real time from a request to its answer, in milliseconds. */
  readonly request: number;
  /** The speed during an election that nobody wins. By default, it's as slow as any other election. */
  readonly inVain?: number;
}

const WATCHING: Gear = { calm: 1 / 25, decisive: 1 / 100, request: 3200 };
const HURRYING: Gear = { calm: 3 / 5, decisive: 1 / 50, request: 2400 };
/** Used under client load, and for split votes after the timing or the network's quality has changed. */
const BUSY: Gear = { ...WATCHING, calm: 1 / 16 };
/** Used from the end of a split vote until somebody wins. */
const TIED: Gear = { ...WATCHING, calm: 1 / 3, inVain: 1 / 20 };
/** Used until the first timeout, because a new cluster has no messages to watch. */
const OPENING: Gear = { ...WATCHING, calm: 1 / 5 };
const MIN_SPEED = 1 / 200;
const MAX_SPEED = 10;

/**
 * An election plays at most this fast, and lasts at least ELECTION real milliseconds, so that one can count the votes.
 */
const VOTING = 1 / 75;
const ELECTION = 3200;
/** The maximum speed from the time the user sends a request until it's answered. */
const WRITING = 1 / 50;
/** How long after a request to look for its answer. It allows for a redirect. */
const MAX_REQUEST: Microseconds = 125 * MILLISECOND;
/** How long after a candidacy to look for its win or its last vote. */
const MAX_ELECTION_ROUND: Microseconds = 50 * MILLISECOND;

/**
 * Playback slows down from `APPROACH` to `ARRIVED` before a moment, and speeds up again from `LINGER` to `LEFT` after
 * it.
 */
const APPROACH: Microseconds = 17 * MILLISECOND;
const ARRIVED: Microseconds = 2 * MILLISECOND;
const LINGER: Microseconds = 4 * MILLISECOND;
const LEFT: Microseconds = 16 * MILLISECOND;
/** The heartbeat interval and latency for which all this is tuned. */
const REFERENCE_INTERVAL: Microseconds = 75 * MILLISECOND;
const LATENCY: Microseconds = 15 * MILLISECOND;

/** Minimum display time of a round's caption, in real milliseconds. */
const SENTENCE = 1500;
/** A round that is longer than this shows its caption long enough without slowing down. */
const LONG: Microseconds = SENTENCE * HURRYING.calm * MILLISECOND;

const WEIGHTS: Record<KeyMomentType, number> = {
  election: 0.8,
  leader: 1,
  crash: 0.9,
  restart: 0.7,
  pause: 0.7,
  resume: 0.6,
  cut: 0.8,
  heal: 0.7,
  message: 0.6,
  request: 0.4,
  members: 0.8,
  snapshot: 0.8,
  rules: 0.6,
  decision: 0.8,
  refusal: 0.8,
};
const CONFLICT = 1;
const REFUSAL = 0.7;
/** The weight of the moment when a majority stores an entry that its leader may not commit, as in Figure 8. */
const HELD_BACK = 0.9;
const COMMIT = 0.5;

/** How much a transition is worth slowing down for, 0 to 1. */
export function autoSpeedSlowdownWeight(kit: ProtocolKit, transition: AnyTransition): number {
  const mark = keyMomentOf(kit, transition);
  if (mark !== null) return WEIGHTS[mark];
  if (truncatedEntriesOf(transition) !== null || leaderSteppedDown(transition)) return CONFLICT;
  if (transition.after?.role === 'leader' && commitIndexAdvance(transition) !== null) return COMMIT;
  if (transition.rules.includes('holdBackOldTerm')) return HELD_BACK;
  const refuses = transition.events.some(
    (event) =>
      event.type === 'send' &&
      isServerToServerPacket(event.flight.packet) &&
      kit.appearanceOf(event.flight.packet).mark === 'rejected',
  );
  return refuses ? REFUSAL : 0;
}

/** If a run starts with at least this much time between a client's requests, each write can be watched separately. */
const OCCASIONAL: Microseconds = 300 * MILLISECOND;

function hasSteadyLoad({ run }: Trace, time: Microseconds): boolean {
  const chosen = actionsOfType(run, 'setClients').findLast(({ at }) => at <= time)?.action;
  if (chosen !== undefined) return chosen.interval > 0;
  const { interval } = run.config.clients;
  return interval > 0 && interval < OCCASIONAL;
}

/** How to pace playback at a given time. */
interface Pacing {
  readonly gear: Gear;
  /** The speed far from all decisive moments. */
  readonly fast: number;
  /** The latency relative to the default. Slowdowns are scaled by it. */
  readonly grain: number;
  /** The latency of a client's messages, which don't cross sites. */
  readonly clientLatency: Microseconds;
  /** Picks the moments to slow down for. */
  select(moments: readonly DecisiveMoment[]): readonly DecisiveMoment[];
}

/** Chooses the pacing. Recordings, and protocols that are narrated in rounds, play fast between events. */
function pacingAt(trace: Trace, time: Microseconds, hurries = false): Pacing {
  const { timing, network } = clusterAt(trace, Math.min(Math.floor(time), trace.horizon));
  const { quality } = network;
  const latency = meanOf(latencyAcross(network));
  const inGear = (gear: Gear): Pacing => ({
    gear,
    fast: clamp(gear.calm * tempoOf(trace, isLedAt(trace, time)), MIN_SPEED, MAX_SPEED),
    grain: grainOf(trace),
    clientLatency: meanOf(quality.latency),
    select: (moments) => moments,
  });
  if (hurries || isImportedRecording(trace) || isNarratedInRounds(trace.kit)) return inGear(HURRYING);
  const [hasLoad, isTied] = [hasSteadyLoad(trace, time), isTiedAt(trace, time)];
  const [start] = trace.keyframes;
  const isTuned =
    latency !== meanOf(usualLatencyOf(trace)) ||
    JSON.stringify([timing, quality]) !== JSON.stringify([start.timing, start.network.quality]);
  if (!hasLoad && !isTuned) return inGear(isTied ? TIED : isOpeningAt(trace, time) ? OPENING : WATCHING);
  return steadied(inGear(hasLoad || isTied ? BUSY : WATCHING), trace, time, timing, latency);
}

/** The minimum real time for an average flight, a heartbeat interval, and the longest timeout, in milliseconds. */
const SHORTEST = { flight: 200, heartbeat: 150, timeout: 2000 };
/** Limits how far a slow network makes us simulate ahead. */
const MAX_GRAIN_GROWTH = 4;
/**
 * The kinds of moments that a busy or struggling cluster has all the time. Slowing down for them would make playback
 * stutter.
 */
const EVERYDAY: readonly DecisiveMoment['mark'][] = [null, 'vote', 'refusal', 'commitAlone'];

/** An even speed at which messages stay visible, for a cluster under load or with changed settings. */
function steadied(usual: Pacing, trace: Trace, time: Microseconds, timing: Timing, latency: Microseconds): Pacing {
  const [start] = trace.keyframes;
  const grain = clamp(latency / LATENCY, 1 / 20, MAX_GRAIN_GROWTH * usual.grain);
  const isLed = isLedAt(trace, time);
  const wait = Math.min(
    timing.electionMin / start.timing.electionMin,
    isLed ? timing.heartbeat / start.timing.heartbeat : Infinity,
  );
  // Playback makes up for only part of a longer delay, so that the delay still looks longer.
  const wanted = usual.fast * Math.sqrt(Math.max(1, wait, latency / LATENCY / usual.grain));
  const visible =
    Math.min(latency / SHORTEST.flight, timing.heartbeat / SHORTEST.heartbeat, timing.electionMax / SHORTEST.timeout) /
    MILLISECOND;
  const isSilent =
    wait > 1 && !isLed && !hasSteadyLoad(trace, time) && !hasRoleAt(trace, time, ['candidate', 'precandidate']);
  return {
    ...usual,
    gear: { ...usual.gear, inVain: visible / grain },
    fast: clamp(isSilent ? wanted : Math.min(wanted, visible), leastOf(grain), MAX_SPEED),
    grain,
    select: (moments) => {
      const watchesElections = isSilent || moments.some(({ mark }) => mark === 'leader');
      return moments.filter(({ mark }) => (mark === 'election' ? watchesElections : !EVERYDAY.includes(mark)));
    },
  };
}

/**
 * Whether the vote is split, meaning that since the last leader, several servers that can reach a majority have been
 * candidates and lost.
 */
function isTiedAt(trace: Trace, time: Microseconds): boolean {
  const led = trace.marks.findLast(({ type, at }) => type === 'leader' && at <= time)?.at ?? -1;
  const over = time - MAX_ELECTION_ROUND * grainOf(trace);
  const stood = trace.spans.flatMap((spans, i) => {
    const candidacy = spans.findLast(({ role, from }) => role === 'candidate' && from <= over);
    return candidacy !== undefined && candidacy.from > led ? i + 1 : [];
  });
  if (stood.length < 2) return false;
  const { hosts, network } = clusterAt(trace, time);
  const up = hosts.filter(({ status }) => status === 'up').map(({ id }) => id);
  const reach = (from: number) => up.filter((to) => to === from || !isLinkCut(network, from, to)).length;
  return stood.filter((id) => up.includes(id) && 2 * reach(id) > hosts.length).length > 1;
}

/**
 * The run's heartbeat interval relative to the default. If there's no leader, its relative election timeout if that's
 * greater.
 */
function tempoOf({ keyframes: [{ timing }] }: Trace, isLed: boolean): number {
  const heartbeats = timing.heartbeat / REFERENCE_INTERVAL;
  return clamp(isLed ? heartbeats : Math.max(heartbeats, timing.electionMin / (2 * REFERENCE_INTERVAL)), 1 / 100, 100);
}

function isOpeningAt(trace: Trace, time: Microseconds): boolean {
  const isTermZero = trace.spans.every((all) => rolePeriodAt(all, time)?.term === 0);
  return trace.kit.hasRoles && isTermZero && !hasRoleAt(trace, time, ['precandidate', 'candidate', 'leader']);
}

/** Whether any running server believes that it's the leader at this time. */
const isLedAt = (trace: Trace, time: Microseconds): boolean => hasRoleAt(trace, time, ['leader']);

function hasRoleAt({ spans }: Trace, time: Microseconds, roles: readonly string[]): boolean {
  return spans.some((all) => {
    const span = rolePeriodAt(all, time);
    return span?.status === 'up' && roles.includes(span.role);
  });
}

/** The run's mean latency relative to the default. Speeds are scaled by it. */
const grainOf = (trace: Trace): number => clamp(meanOf(usualLatencyOf(trace)) / LATENCY, 1 / 20, 20);

/** How far before and after the current time a moment can affect the speed. */
function reachOf(trace: Trace, { grain }: Pacing): { readonly before: Microseconds; readonly after: Microseconds } {
  const told = isNarratedInRounds(trace.kit) ? LONG : 0;
  return {
    before: Math.max(told, Math.ceil((LEFT + MAX_REQUEST) * grain)),
    after: Math.max(told, Math.ceil((APPROACH + MAX_REQUEST) * grain)),
  };
}

/** The speed at `time`, given the moments around it, as virtual time divided by real time. It's at most 10. */
function paceOf(moments: readonly DecisiveMoment[], time: Microseconds, trace: Trace, pacing: Pacing): number {
  const { fast, grain } = pacing;
  let pace = fast;
  for (const moment of moments) {
    if (moment.weight === 0) continue;
    const { until, slowest } = watchOf(moment, moments, pacing);
    const ahead = (moment.at - time) / grain;
    const behind = (time - until) / grain;
    const closeness = ahead > 0 ? falloff(ahead, ARRIVED, APPROACH) : falloff(behind, LINGER, LEFT);
    if (closeness > 0) pace = Math.min(pace, fast * (slowest / fast) ** closeness);
  }
  return Math.min(clamp(pace, leastOf(grain), MAX_SPEED), readingPace(moments, time, trace));
}

/** The speed at which the sentence about a round can be read before the next one. */
function readingPace(moments: readonly DecisiveMoment[], time: Microseconds, trace: Trace): number {
  let begun: Microseconds | null = null;
  let last: AnyTransition | null = null;
  for (const { round } of moments) {
    if (round === null) continue;
    if (last === null || !isSameRound(trace, last, round)) {
      if (round.at > time) {
        // Slow enough that one STEP of playback does not jump past the start of the round.
        const arrival = (round.at - time) / MILLISECOND / STEP;
        return begun === null ? arrival : Math.min(arrival, (round.at - begun) / MILLISECOND / SENTENCE);
      }
      begun = round.at;
    }
    last = round;
  }
  return MAX_SPEED;
}

/** When the election or request that starts at this moment ends, and the speed until then. */
function watchOf({ at, mark, weight }: DecisiveMoment, moments: readonly DecisiveMoment[], pacing: Pacing) {
  const { gear, grain, clientLatency } = pacing;
  if (mark === 'request') {
    // A reply that arrives sooner than the network allows belongs to a different request.
    const isOwn = (other: DecisiveMoment) => other.at > at + clientLatency && other.at <= at + MAX_REQUEST * grain;
    const done = moments.find((other) => (other.mark === 'answer' || other.mark === 'commitAlone') && isOwn(other));
    // Slow down only around the request itself if no answer comes in time, or if a commit that no incoming message
    // triggered comes first.
    if (done?.mark !== 'answer') return { until: at, slowest: VOTING * grain };
    const slowest = clamp((done.at - at) / MILLISECOND / gear.request, leastOf(grain), WRITING * grain);
    return { until: done.at, slowest };
  }
  if (mark !== 'election') return { until: at, slowest: gear.calm * (gear.decisive / gear.calm) ** weight * grain };
  const later = moments.filter((other) => other.at > at && other.at <= at + MAX_ELECTION_ROUND * grain);
  const won = later.find((other) => other.mark === 'leader');
  if (won !== undefined) {
    const slowest = clamp((won.at - at) / MILLISECOND / ELECTION, leastOf(grain), VOTING * grain);
    return { until: won.at, slowest };
  }
  return {
    until: later.findLast((other) => other.mark === 'vote')?.at ?? at,
    slowest: (gear.inVain ?? VOTING) * grain,
  };
}

/** The lowest speed. On fast networks it is below any that the user can choose. */
const leastOf = (grain: number): number => MIN_SPEED * Math.min(1, grain);

/** Returns 1 up to `near` and 0 from `far` on, with a smooth curve in between. */
function falloff(distance: number, near: number, far: number): number {
  const x = clamp((far - distance) / (far - near), 0, 1);
  return x * x * (3 - 2 * x);
}

/** Finds the decisive moments around a time, including those that haven't been simulated yet. */
interface AutoSpeedLookahead {
  /** The moments with after < at <= upTo, in order. */
  between(after: Microseconds, upTo: Microseconds): readonly DecisiveMoment[];
}

/**
 * Creates a lookahead that simulates past the trace's horizon on a copy of the cluster, so it never extends the trace.
 */
export function createAutoSpeedLookahead(trace: Trace): AutoSpeedLookahead {
  let ahead: { readonly cluster: AnyCluster; readonly moments: DecisiveMoment[] } | null = null;
  const beyond = (upTo: Microseconds): readonly DecisiveMoment[] => {
    if (ahead === null || ahead.cluster.time < trace.head.time) {
      ahead = { cluster: trace.kit.copy(trace.head), moments: [] };
    }
    const { cluster, moments } = ahead;
    const lastSeq = cluster.transitions + SLICE_EVENTS;
    trace.source.advance(cluster, upTo, (transition) => {
      note(trace, moments, transition);
      return transition.seq < lastSeq;
    });
    while (moments.length > 0 && moments[0].at <= trace.horizon) moments.shift();
    return moments;
  };
  // Each frame asks for nearly the same period as the one before.
  let last = { after: 0, upTo: 0, moments: [] as readonly DecisiveMoment[] };
  const recorded = (after: Microseconds, upTo: Microseconds): readonly DecisiveMoment[] => {
    const goesOn = after >= last.after && after <= last.upTo && upTo >= last.upTo;
    const moments = goesOn ? last.moments.filter(({ at }) => at > after) : [];
    const from = goesOn ? last.upTo : after;
    if (from < upTo) for (const one of transitionsBetween(trace, from, upTo)) note(trace, moments, one);
    last = { after, upTo, moments };
    return moments;
  };
  return {
    between: (after, upTo) => {
      const found = recorded(after, Math.min(upTo, trace.horizon));
      if (upTo <= trace.horizon) return found;
      return [...found, ...beyond(upTo).filter(({ at }) => at > after && at <= upTo)];
    },
  };
}

function note(trace: Trace, moments: DecisiveMoment[], transition: AnyTransition): void {
  const { kit } = trace;
  const { at, flight } = transition;
  const weight = autoSpeedSlowdownWeight(kit, transition);
  const round = isNarratedInRounds(kit) && roundEventIdOf(trace, transition) !== null ? transition : null;
  const isAlone = weight === COMMIT && flight === null;
  const mark = keyMomentOf(kit, transition) ?? (isFinalAnswer(flight) ? 'answer' : isAlone ? 'commitAlone' : null);
  if (weight > 0 || round !== null || mark === 'answer') moments.push({ at, weight, mark, round });
  else if (flight !== null && isServerToServerPacket(flight.packet) && isVote(kit.appearanceOf(flight.packet).mark)) {
    moments.push({ at, weight, mark: 'vote', round });
  }
}

/** Whether a message is an answer to a client, other than a redirect. */
const isFinalAnswer = (flight: AnyTransition['flight']): boolean =>
  flight?.packet.type === 'ClientResponse' && 'answer' in flight.packet && flight.packet.answer.type !== 'redirect';

const isVote = (mark: MessageSymbol): boolean => mark === 'vote' || mark === 'granted' || mark === 'denied';

/** The automatic speed at a time in a trace, as virtual time divided by real time. It's at most 10. */
export function autoSpeedAt(
  trace: Trace,
  time: Microseconds,
  lookout: AutoSpeedLookahead = createAutoSpeedLookahead(trace),
): number {
  const pacing = pacingAt(trace, time);
  const { before, after } = reachOf(trace, pacing);
  return paceOf(pacing.select(lookout.between(time - before - 1, time + after)), time, trace, pacing);
}

/** The speed is recomputed after this many real milliseconds, or sooner if playback would otherwise skip a slowdown. */
const STEP = 4;
const STRIDE: Microseconds = 4 * MILLISECOND;

const lookaheadOf = memoize(createAutoSpeedLookahead);

/**
 * The virtual time that passes during `elapsed` real milliseconds, starting at `time`.
 *
 * @param hurries whether to fast-forward between decisive moments
 */
export function virtualTimeAtAutoSpeed(trace: Trace, time: Microseconds, elapsed: number, hurries = false): number {
  const lookout = lookaheadOf(trace);
  const pacing = pacingAt(trace, time, hurries);
  const { before, after } = reachOf(trace, pacing);
  const most = elapsed * MILLISECOND * pacing.fast;
  const moments = pacing.select(lookout.between(time - before - 1, Math.ceil(time + after + most)));
  const stride = STRIDE * pacing.grain;
  let passed = 0;
  for (let left = elapsed; left > 0;) {
    const pace = paceOf(moments, time + passed, trace, pacing);
    const step = Math.min(STEP, left, stride / MILLISECOND / pace);
    passed += step * MILLISECOND * pace;
    left -= step;
  }
  return passed;
}
