/** Finds the failures that made a server time out, which a chain of causes omits. For Raft, see `cause-chains.ts`. */
import type { ServerId } from '../../cluster-model';
import {
  type AnyAction,
  type AnyCluster,
  type AnyProtocolTypes,
  type AnyTransition,
  ELECTION_TIMER_ACTION_TYPES,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
} from '../../sim';
import { clusterAt, transitionByNumber, transitionsBetween } from '../trace-operations';
import type { KeyMoment, Trace } from '../trace-types';
import { leaderSteppedDown } from './detect-server-changes';

/** How far back to look for the cause of a timeout. It's longer than servers wait for each other by default. */
export const TIMEOUT_CAUSE_LOOKBACK: Microseconds = 2_000_000;

/** What was known when a timer ran out: the state of all servers, the key moments, and every step of the last seconds. */
interface TimeoutContext {
  readonly trace: Trace;
  readonly cluster: AnyCluster;
  readonly marks: readonly KeyMoment[];
  readonly recent: readonly AnyTransition[];
}

/**
 * The failures that made a server's timer expire, such as crashes, cuts, and lost messages, in order of time. Empty if
 * the transition isn't a timeout.
 */
export function faultsBeforeTimeout(trace: Trace, timeout: AnyTransition): readonly AnyTransition[] {
  const { server, at, kind, seq } = timeout;
  if (server === null || (kind !== 'electionTimeout' && kind !== 'heartbeatTimeout')) return [];
  const set = transitionByNumber(trace, timeout.cause)?.action?.type;
  // An action forced the timer to expire, so no failure is to blame.
  if (set !== undefined && ELECTION_TIMER_ACTION_TYPES.includes(set)) return [];
  const past = {
    trace,
    marks: trace.marks.filter((mark) => mark.seq < seq),
    recent: transitionsBetween(trace, at - TIMEOUT_CAUSE_LOOKBACK, at).filter((step) => step.seq < seq),
    cluster: clusterAt(trace, at - 1),
  };
  const found = [
    ...silencesFor(past, server, new Set()),
    ...(kind === 'heartbeatTimeout' ? unheard(past, server) : []),
  ];
  return [...new Map(found.map((step) => [step.seq, step])).values()].sort((a, b) => a.seq - b.seq);
}

/** The restart after a crash, or the healing after a cut, if it came before transition number `before`. */
export function findRecoveryFromFault(
  trace: Trace,
  { action, seq }: AnyTransition,
  before: number,
): AnyTransition | null {
  const isCut = trace.marks.some((mark) => mark.seq === seq && mark.type === 'cut');
  const ends = ({ type, server }: KeyMoment) =>
    action?.type === 'crash' ? type === 'restart' && server === action.server : type === 'heal' && isCut;
  const end = trace.marks.find((mark) => mark.seq > seq && mark.seq < before && ends(mark));
  return end === undefined ? null : transitionByNumber(trace, end.seq);
}

/** @param asked the servers already visited, so that the recursion ends */
function silencesFor(past: TimeoutContext, server: ServerId, asked: Set<ServerId>): readonly AnyTransition[] {
  asked.add(server);
  const others = awaitedBy(past, server).filter((other) => other !== server);
  const stops = others.flatMap((other) => stopOf(past, other, server) ?? []);
  if (stops.length > 0) return stops;
  // Lost messages count as the cause only if there was no crash or cut.
  const losses = others.flatMap((other) => lossBetween(past, other, server) ?? []);
  if (losses.length > 0) return losses;
  // A server that is reachable may itself be waiting for others.
  return others.flatMap((other) => (asked.has(other) ? [] : silencesFor(past, other, asked)));
}

/**
 * The cuts, partitions, and isolations since the last `heal` key moment that block this server's requests to the
 * servers that it waits for.
 */
function unheard(past: TimeoutContext, server: ServerId): readonly AnyTransition[] {
  const others = awaitedBy(past, server).filter((other) => other !== server);
  const standing = past.marks.slice(past.marks.findLastIndex(({ type }) => type === 'heal') + 1);
  return standing
    .flatMap(({ type, seq }) => (type === 'cut' && transitionByNumber(past.trace, seq)) || [])
    .filter(({ action }) => action !== null && others.some((other) => actionCutsLink(action, server, other)));
}

/**
 * The servers that `server` is waiting for. If the kit has no `awaits`, that's the sender of the message that set its
 * timer.
 */
function awaitedBy({ trace, cluster }: TimeoutContext, server: ServerId): readonly ServerId[] {
  const host = cluster.hosts[server - 1];
  if (trace.kit.awaits !== undefined) return trace.kit.awaits(host, cluster);
  const packet = transitionByNumber(trace, host.electionCause)?.flight?.packet;
  return packet !== undefined && isServerToServerPacket(packet) ? [packet.from] : [];
}

/**
 * When `from` sent the last message that reached `to` or, if none arrived recently, when `from` last came back or the
 * network healed.
 */
function lastContact({ marks, recent }: TimeoutContext, from: ServerId, to: ServerId): Microseconds {
  const heard = recent.findLast(
    ({ kind, flight }) => kind === 'deliver' && flight !== null && isOnWay(flight, from, to),
  );
  if (heard?.flight != null) return heard.flight.sentAt;
  const isBack = ({ type, server }: KeyMoment) =>
    type === 'heal' || (server === from && (type === 'restart' || type === 'resume'));
  return marks.findLast(isBack)?.at ?? 0;
}

/** The crash, pause, cut, hold, or step-down that has silenced `from` for `to` since their last contact. */
function stopOf(past: TimeoutContext, from: ServerId, to: ServerId): AnyTransition | undefined {
  const since = lastContact(past, from, to);
  for (const { at, type, server, seq } of past.marks.toReversed()) {
    if (at < since) break;
    const step = type === 'cut' || server === from ? transitionByNumber(past.trace, seq) : null;
    if (step !== null && step.action !== null && silences(step.action, from, to)) return step;
  }
  return past.recent.findLast((step) => step.at >= since && step.server === from && leaderSteppedDown(step));
}

/**
 * The last loss of a message between the two servers since their last contact, preferring one to the waiting server.
 */
function lossBetween(past: TimeoutContext, from: ServerId, to: ServerId): AnyTransition | undefined {
  const since = lastContact(past, from, to);
  const lost = (a: ServerId, b: ServerId) =>
    past.recent.findLast(
      ({ at, events }) => at >= since && events.some((event) => event.type === 'lose' && isOnWay(event.flight, a, b)),
    );
  return lost(from, to) ?? lost(to, from);
}

const isOnWay = ({ packet }: Flight<AnyProtocolTypes>, from: ServerId, to: ServerId): boolean =>
  isServerToServerPacket(packet) && packet.from === from && packet.to === to;

function silences(action: AnyAction, from: ServerId, to: ServerId): boolean {
  if (action.type === 'crash' || action.type === 'pause') return action.server === from;
  return [
    [from, to],
    [to, from],
  ].some(([a, b]) => actionCutsLink(action, a, b) || (action.type === 'hold' && action.from === a && action.to === b));
}

/** Whether an action cuts the link from one server to another. */
export function actionCutsLink(action: AnyAction, from: ServerId, to: ServerId): boolean {
  if (action.type === 'isolate') return action.server === from || action.server === to;
  if (action.type === 'cut') return action.from === from && action.to === to;
  if (action.type !== 'partition') return false;
  const groupOf = (id: number) => action.groups.findIndex((group) => group.includes(id));
  return groupOf(from) !== groupOf(to);
}
