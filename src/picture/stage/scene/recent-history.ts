/** What has just happened in a run: the decisions, and the fate of each message. It changes only with a transition. */

import { min } from 'd3';
import type { Log, ServerId } from '../../../engine/cluster-model';
import {
  type AnyProtocolTypes,
  type Flight,
  isServerToServerPacket,
  MILLISECOND,
  type Microseconds,
} from '../../../engine/sim';
import type { DecisionView } from '../../../engine/trace/decision-evidence';
import { decisionIn, frameAt } from '../../../engine/trace/frame-at';
import type { EventHighlight, Frame } from '../../../engine/trace/frame-types';
import { type Futility, futilityOf, isLate } from '../../../engine/trace/late-messages';
import { clusterAt, transitionsBetween } from '../../../engine/trace/trace-operations';
import type { Trace } from '../../../engine/trace/trace-types';
import { clamp } from '../../../engine/utils';
import { committedEntries } from '../../logs/committed-entries';
import { entryAtIndex } from '../../logs/log-lookup';
import { AFTER_CHANGE } from './effects';
import { remember } from './remember';

/** A message that's in flight, or that has just arrived or been lost. */
export interface Journey {
  readonly flight: Flight<AnyProtocolTypes>;
  /**
   * What the sender decided in the last event that it handled before sending the message. A reply carries this
   * decision. Null if the sender decided nothing, if that's too long ago, or if the message is to or from a client.
   */
  readonly origin: DecisionView | null;
  /** Whether the message checks that its sender is still the leader for a read, or responds to such a check. */
  readonly confirmsRead: boolean;
  /** Set if the message is waiting, either at the end of a held link or in its receiver's inbox. */
  readonly waits?: 'link' | 'server';
  /** Whether a scenario delays this one message, with `held for`. */
  readonly isLate?: boolean;
  readonly end?: {
    readonly at: Microseconds;
    readonly isLost: boolean;
    readonly decision: DecisionView | null;
    /** Set for a late message that changed nothing. */
    readonly futility?: Futility | null;
  };
}

type ServerHighlight = Extract<EventHighlight, { readonly server: unknown }>;

export type ServerEvent<Type = ServerHighlight['type']> = Extract<ServerHighlight, { readonly type: Type }> & {
  readonly at: Microseconds;
};

export interface RecentHistory {
  /** The frame at the last transition. Its time, timers and disk writes may be out of date. */
  readonly frame: Frame;
  /** Each server's events, oldest first. Index 0 is S1. */
  readonly events: readonly (readonly ServerEvent[])[];
  /** The recent decisions, oldest first. */
  readonly decisions: readonly DecisionView[];
  /** The messages that have ended, in the order they ended, followed by those still in flight. */
  readonly journeys: readonly Journey[];
  /**
   * The last committed entry according to the initial state and each recent former leader. A server forgets its
   * commitIndex when it crashes, but the entries stay committed.
   */
  readonly committed: readonly Log[];
  /** The latest change to the network, such as a partition, a cut link, or a repair, if it's recent. */
  readonly networkChange?: { readonly at: Microseconds; before(): Frame['network'] };
  /** A Raft server's term at a recent time. */
  termAt(id: ServerId, at: Microseconds): number;
}

const WINDOW: Microseconds = 400 * MILLISECOND;
const LONGEST_WINDOW: Microseconds = 2 * WINDOW;

export function recentHistory(trace: Trace, time: Microseconds): RecentHistory {
  const { transitions, time: latest } = clusterAt(trace, time);
  return remember(trace, `history ${transitions}`, () => readHistory(trace, frameAt(trace, latest)));
}

function readHistory(trace: Trace, frame: Frame): RecentHistory {
  const { time, servers } = frame;
  const committed = committedEntries(trace, { time, servers: [] });
  const { flights, held, hosts } = clusterAt(trace, time);
  // Look further back while a slow message is in flight, because its appearance would otherwise change along the way.
  const oldest = min(flights, ({ sentAt }) => sentAt) ?? time;
  const recent = transitionsBetween(trace, time - clamp(time - oldest + 1, WINDOW, LONGEST_WINDOW), time);
  const changed = trace.marks.findLast(
    ({ type, at }) => (type === 'cut' || type === 'heal') && at <= time && at > Math.max(0, time - WINDOW),
  );
  const decisions: DecisionView[] = [];
  const last = new Map<number, DecisionView | null>();
  const origins = new Map<number, DecisionView | null>();
  const confirming = { servers: new Map<number, boolean>(), flights: new Set<number>() };
  const journeyOf = (flight: Journey['flight']): Journey => ({
    flight,
    origin: origins.get(flight.key) ?? null,
    confirmsRead: confirming.flights.has(flight.key),
    isLate: isLate(trace.run, flight),
  });
  const journeys: Journey[] = [];
  for (const transition of recent) {
    const { at, kind, server, flight, events } = transition;
    const decision = decisionIn(trace.kit, transition, servers);
    if (decision !== null) decisions.push(decision);
    // A message may have to wait for a disk write, which finishes after the transition that made the decision.
    if (server !== null && kind !== 'diskWrite' && kind !== 'wait' && kind !== 'lose') {
      const answers = flight !== null && confirming.flights.has(flight.key) && transition.after?.role !== 'leader';
      confirming.servers.set(server, answers || trace.kit.confirmsRead?.(transition) === true);
      last.set(server, decision);
    }
    if (kind === 'deliver' && flight !== null) {
      const journey = journeyOf(flight);
      const futility = journey.isLate ? futilityOf(transition) : null;
      journeys.push({ ...journey, end: { at, isLost: false, decision, futility } });
    }
    for (const event of events) {
      if (event.type === 'send' && isServerToServerPacket<AnyProtocolTypes>(event.flight.packet)) {
        origins.set(event.flight.key, last.get(event.flight.packet.from) ?? null);
        if (confirming.servers.get(event.flight.packet.from)) confirming.flights.add(event.flight.key);
      }
      if (event.type === 'lose')
        journeys.push({ ...journeyOf(event.flight), end: { at, isLost: true, decision: null } });
    }
  }
  const underWay = [
    ...flights.map(journeyOf),
    ...held.map((flight): Journey => ({ ...journeyOf(flight), waits: 'link' })),
    ...hosts.flatMap(({ inbox }) => inbox.map((flight): Journey => ({ ...journeyOf(flight), waits: 'server' }))),
  ];
  const events = servers.map(({ id }) => eventsOf(id, frame));
  return {
    frame,
    events,
    decisions,
    committed,
    networkChange: changed && { at: changed.at, before: () => stillAt(trace, changed.at - 1).network },
    termAt: (id, instant) =>
      recent.find(({ server, at }) => server === id && at > instant)?.before?.currentTerm ?? servers[id - 1].term,
    journeys: [...journeys, ...underWay.sort((a, b) => a.flight.key - b.flight.key)],
  };
}

function eventsOf(id: ServerId, { time, servers, eventHighlights }: Frame): ServerEvent[] {
  const own = eventHighlights.flatMap((event) => ('server' in event && event.server === id ? event : []));
  const { log, term } = servers[id - 1];
  const followsHeartbeat = (event: ServerHighlight) =>
    event.type === 'append' &&
    own.some(({ seq, type }) => seq === event.seq && (type === 'role' || type === 'commit')) &&
    servers[id - 1].role === 'leader' &&
    entryAtIndex(log, event.from)?.term === term;
  return own.map((event) => ({ ...event, at: time - event.age + (followsHeartbeat(event) ? AFTER_CHANGE : 0) }));
}

/** An earlier frame, cached because going back means simulating from a keyframe. */
export const stillAt = (trace: Trace, time: Microseconds): Frame =>
  remember(trace, `frame ${time}`, () => frameAt(trace, time));

/** An earlier history, cached for the same reason. */
export const historyAt = (trace: Trace, time: Microseconds): RecentHistory =>
  remember(trace, `history at ${time}`, () => recentHistory(trace, time));
