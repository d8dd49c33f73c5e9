/** Builds the visible frame from a cluster and its latest transitions. */

import {
  type AnyCluster,
  type AnyProtocolTypes,
  type AnyTransition,
  type ClientResponse,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
  type ServerHost,
  type TimerStop,
  timerStopsOf,
  timerTimeBetween,
  type WorldConfig,
} from '../sim';
import type { DecisionView } from './decision-evidence';
import { appendedIndexRange, commitIndexAdvance, truncatedEntriesOf } from './explain/detect-server-changes';
import {
  DELIVERY_HIGHLIGHT_DURATION,
  EVENT_HIGHLIGHT_DURATION,
  type EventHighlight,
  type Frame,
  type MessageView,
  type ServerView,
  type TimerView,
} from './frame-types';
import type { ProtocolKit } from './protocol-kit';
import { clusterAt, extendTrace, transitionsBetween } from './trace-operations';
import type { Trace } from './trace-types';

const NEVER = Number.POSITIVE_INFINITY;
const NOBODY: Frame['wiped'] = [];

/**
 * Everything visible at a time: a pure function of the trace's run and the time. If that time is beyond the simulator's
 * budget, this is the frame at which the trace ends, and its `time` says so.
 */
export function frameAt(trace: Trace, wanted: Microseconds): Frame {
  const { kit } = trace;
  const time = extendTrace(trace, wanted) === null ? wanted : trace.horizon;
  const cluster = clusterAt(trace, time);
  const servers = cluster.hosts.map((host) => viewServer(kit, trace.run.config, cluster, host, time));
  const recent = transitionsBetween(trace, time - EVENT_HIGHLIGHT_DURATION, time);
  let decisions: readonly DecisionView[] | undefined;
  return {
    time,
    transitions: cluster.transitions,
    servers,
    messages: viewMessages(kit, cluster, time),
    eventHighlights: eventHighlightsOf(kit, cluster, recent, time),
    // This is lazy because only paused pictures read the decisions, so playback shouldn't pay for them.
    get decisions() {
      decisions ??= decisionsIn(kit, recent, servers);
      return decisions;
    },
    network: { ...cluster.network, sent: cluster.network.sent.slice() },
    clients: cluster.clients.map((client) => ({ ...client })),
    replies: repliesIn(cluster),
    ...(cluster.byHand && { isByHand: true }),
    timing: cluster.timing,
    options: cluster.options,
    wiped: cluster.wiped ?? NOBODY,
    firstVoters: kit.firstVoters(trace.run),
    firstIndex: trace.run.config.firstIndex ?? 1,
  };
}

function decisionsIn(
  kit: ProtocolKit,
  recent: readonly AnyTransition[],
  servers: readonly ServerView[],
): DecisionView[] {
  const lastAction = recent.findLastIndex(({ kind }) => kind === 'action');
  return recent.slice(Math.max(0, lastAction)).flatMap((transition) => decisionIn(kit, transition, servers) ?? []);
}

/** What a running server decided in a transition. `servers` may reflect a slightly later time. */
export function decisionIn(
  kit: ProtocolKit,
  transition: AnyTransition,
  servers: readonly ServerView[],
): DecisionView | null {
  const { server, kind, flight, at, recorded } = transition;
  // A recording does not say which rules fired, and a message that waits or is lost decides nothing.
  if (server === null || recorded || kind === 'wait' || kind === 'lose' || kind === 'diskWrite') return null;
  const view = servers[server - 1];
  const decision = view.status === 'crashed' ? null : kit.decisionOf?.(transition, view);
  const asker = flight !== null && isServerToServerPacket<AnyProtocolTypes>(flight.packet) ? flight.packet.from : null;
  return decision ? { ...decision, server, asker, at } : null;
}

function repliesIn({ flights, held, hosts }: AnyCluster): ClientResponse[] {
  const replies: ClientResponse[] = [];
  const note = (packet: { type: string }): void => {
    if (packet.type === 'ClientResponse') replies.push(packet as ClientResponse);
  };
  for (const { packet } of flights) note(packet);
  for (const { packet } of held) note(packet);
  for (const { outbox } of hosts) for (const packet of outbox) note(packet);
  return replies;
}

/** Role, term and status of each server, for callers that do not need the whole frame. */
export function serverViewsAt(
  trace: Trace,
  time: Microseconds,
): readonly Pick<ServerView, 'id' | 'status' | 'role' | 'term'>[] {
  const cluster = clusterAt(trace, time);
  return cluster.hosts.map((host) => {
    const { role, term } = trace.kit.viewOf(host, cluster, time);
    return { id: host.id, status: host.status, role, term };
  });
}

/** A frame's timers and disk writes at a different time, assuming that no transition comes in between. */
export function serverClocksAt(trace: Trace, { time: at, servers }: Frame, time: Microseconds): ServerClocks[] {
  const cluster = clusterAt(trace, at);
  const { hosts } = cluster;
  const stops = timerStopsOf(cluster, trace.run.config.timerStops);
  return servers.map((server) => ({
    server,
    timer: viewTimer(hosts[server.id - 1], server.role === 'leader', time, stops),
    writing: writingOf(hosts[server.id - 1], time),
    diskTime: hosts[server.id - 1].disk.max,
    outbox: hosts[server.id - 1].outbox,
  }));
}

export interface ServerClocks extends Pick<ServerView, 'timer' | 'writing'> {
  readonly server: ServerView;
  /** The longest that a disk write takes. `outbox` holds what will be sent when the current one is done. */
  readonly diskTime: Microseconds;
  readonly outbox: Readonly<ServerHost<AnyProtocolTypes>['outbox']>;
}

const writingOf = ({ writeStartedAt, writeDoneAt }: ServerHost<AnyProtocolTypes>, time: Microseconds): number | null =>
  writeDoneAt === NEVER ? null : portion(writeStartedAt, writeDoneAt, time);

function viewServer(
  kit: ProtocolKit,
  { names, timerStops }: WorldConfig,
  cluster: AnyCluster,
  host: ServerHost<AnyProtocolTypes>,
  time: Microseconds,
): ServerView {
  const own = kit.viewOf(host, cluster, time);
  // Spreading into a new object is slower, and this runs on every frame.
  return Object.assign(own, {
    id: host.id,
    name: names?.[host.id - 1] ?? `S${host.id}`,
    status: host.status,
    timer: viewTimer(host, own.role === 'leader', time, timerStopsOf(cluster, timerStops)),
    isolated: cluster.network.isolated[host.id - 1],
    writing: writingOf(host, time),
    waiting: host.inbox.length,
    outgoing: host.outbox.length,
    clockRate: host.clockRate,
    clockOffset: host.clockOffset,
  });
}

function viewTimer(
  host: ServerHost<AnyProtocolTypes>,
  leads: boolean,
  time: Microseconds,
  stops?: readonly TimerStop[],
): TimerView | null {
  if (host.status === 'crashed') return null;
  const at = leads ? host.heartbeatAt : host.electionAt;
  if (at === NEVER) return null;
  const setAt = leads ? host.heartbeatSetAt : host.electionSetAt;
  const total = Math.max(1, timerTimeBetween(stops, setAt, at));
  const remaining = Math.max(0, timerTimeBetween(stops, time, at));
  return {
    kind: leads ? 'heartbeat' : 'election',
    remaining,
    total,
    fraction: Math.min(1, remaining / total),
    age: time - setAt,
  };
}

function viewMessages(kit: ProtocolKit, cluster: AnyCluster, time: Microseconds): MessageView[] {
  const views: MessageView[] = [];
  for (const flight of cluster.flights) pushView(kit, cluster, views, flight, 'flying', time);
  for (const flight of cluster.held) pushView(kit, cluster, views, flight, 'held', time);
  for (const host of cluster.hosts)
    for (const flight of host.inbox) pushView(kit, cluster, views, flight, 'waiting', time);
  return views.sort((a, b) => a.key - b.key);
}

function pushView(
  kit: ProtocolKit,
  cluster: AnyCluster,
  views: MessageView[],
  flight: Flight<AnyProtocolTypes>,
  phase: MessageView['phase'],
  time: Microseconds,
): void {
  const view = viewMessage(kit, cluster, flight, phase, time);
  if (view !== null) views.push(view);
}

/** The view of a message between servers. Returns null for clients' messages, which aren't drawn in flight. */
function viewMessage(
  kit: ProtocolKit,
  cluster: AnyCluster,
  flight: Flight<AnyProtocolTypes>,
  phase: MessageView['phase'],
  time: Microseconds,
): MessageView | null {
  const { key, packet: message, sentAt, arrivesAt, due, dropReason } = flight;
  if (!isServerToServerPacket<AnyProtocolTypes>(message)) return null;
  const { mark, positive, terms, candidate } = kit.appearanceOf(message);
  const receiver = cluster.hosts[message.to - 1];
  const cut = dropReason === 'cut';
  return {
    key,
    message,
    from: message.from,
    to: message.to,
    progress: phase === 'flying' ? portion(sentAt, arrivesAt, time) : 1,
    phase,
    dropReason: cut ? 'cut' : null,
    end: cut ? portion(sentAt, arrivesAt, due) : 1,
    sentAt,
    arrivesAt,
    mark,
    positive,
    terms,
    candidate,
    request: kit.summarizeRequest?.(message),
    heartbeat: mark === 'heartbeat',
    minor: receiver !== undefined && (kit.isMinor?.(message, receiver, cluster) ?? false),
  };
}

function eventHighlightsOf(
  kit: ProtocolKit,
  cluster: AnyCluster,
  transitions: readonly AnyTransition[],
  time: Microseconds,
): EventHighlight[] {
  const echoes: EventHighlight[] = [];
  for (const transition of transitions) addEchoes(kit, cluster, echoes, transition, time - transition.at);
  return echoes;
}

function addEchoes(
  kit: ProtocolKit,
  cluster: AnyCluster,
  echoes: EventHighlight[],
  transition: AnyTransition,
  age: Microseconds,
): void {
  const { seq, server, before, after, flight } = transition;
  for (const event of transition.events) {
    if (event.type !== 'lose') continue;
    const message = viewMessage(kit, cluster, event.flight, 'flying', transition.at);
    if (message !== null) echoes.push({ type: 'lost', age, seq, message, reason: event.reason });
  }
  if (transition.kind === 'deliver' && age <= DELIVERY_HIGHLIGHT_DURATION && flight !== null) {
    const message = viewMessage(kit, cluster, flight, 'flying', transition.at);
    if (message !== null) echoes.push({ type: 'delivered', age, seq, message });
  }
  if (server === null || before === null || after === null) return;
  if (before.status !== after.status) {
    echoes.push({ type: 'status', age, seq, server, from: before.status, to: after.status });
  }
  if (before.role !== after.role) echoes.push({ type: 'role', age, seq, server, from: before.role, to: after.role });
  if (before.log !== after.log) addLogEchoes(echoes, transition, server, age);
  const deleted = kit.deletedIn?.(transition);
  if (deleted?.length) echoes.push({ type: 'truncate', age, seq, server, entries: deleted });
  const appended = kit.appendedIn?.(transition);
  if (appended !== undefined) echoes.push({ type: 'append', age, seq, server, ...appended });
  const committed = commitIndexAdvance(transition);
  if (committed !== null) echoes.push({ type: 'commit', age, seq, server, from: committed.from, to: committed.to });
}

function addLogEchoes(echoes: EventHighlight[], transition: AnyTransition, server: number, age: Microseconds): void {
  const { seq } = transition;
  const lost = truncatedEntriesOf(transition);
  if (lost !== null) echoes.push({ type: 'truncate', age, seq, server, entries: lost.lost });
  const gained = appendedIndexRange(transition);
  if (gained !== null) echoes.push({ type: 'append', age, seq, server, from: gained.from, to: gained.to });
}

/** Progress of `time` between `from` and `to`, 0 to 1. */
function portion(from: Microseconds, to: Microseconds, time: Microseconds): number {
  if (time >= to) return 1;
  return time <= from ? 0 : (time - from) / (to - from);
}
