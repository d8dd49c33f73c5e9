import type { ServerId } from '../../engine/cluster-model';
import type { AnyTransition, Microseconds } from '../../engine/sim';
import {
  becameLeader,
  clientRequestUpdate,
  commitIndexAdvance,
  leaderSteppedDown,
} from '../../engine/trace/explain/detect-server-changes';
import { findTransitionAfter } from '../../engine/trace/find-transitions';
import type { ProtocolServerView } from '../../engine/trace/frame-types';
import { clusterAt, transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';

const NEVER = Number.POSITIVE_INFINITY;

/** How many election timeouts to wait for an outcome before giving up. */
const MAX_TIMEOUTS = 4;

/** The time at which to stop waiting for the outcome of an action that was taken at `time`. */
export const actionOutcomeDeadline = (trace: Trace, time: Microseconds): Microseconds =>
  time + MAX_TIMEOUTS * clusterAt(trace, time).timing.electionMax;

/**
 * The time when the outcome of the action taken at `time` becomes visible, or Infinity if it has none.
 *
 * If a client is waiting, the outcome is the end of its request. Otherwise, it's a majority following a new leader, or
 * a former leader catching up. If that doesn't happen soon, the outcome is some other visible effect, such as a leader
 * stepping down, or a client or server retrying in vain.
 */
export function actionOutcomeTime(trace: Trace, time: Microseconds): Microseconds {
  const asked = transitionAt(trace, time)?.events.find((event) => event.type === 'invoke');
  const cluster = clusterAt(trace, time);
  const { clients } = cluster;
  const servers: FollowerState[] = cluster.hosts.map((host) => trace.kit.viewOf(host, cluster, time));
  const open = asked
    ? [asked]
    : clients.flatMap(({ id, pending }) => pending.map(({ serial }) => ({ client: id, serial })));
  const { electionMin, electionMax } = cluster.timing;
  let until = actionOutcomeDeadline(trace, time);
  /** The servers that the client has tried, or null once it has reached one that's running. */
  let tried: Set<ServerId | undefined> | null = new Set();
  let again = NEVER;
  let waits = NEVER;
  let led = NEVER;
  let down = NEVER;
  let inVain = NEVER;
  let known = NEVER;
  let fallen: number | null = null;
  let elected: ServerId | null = null;
  /** The servers that contacted the others because of the request. */
  const askers = new Set<ServerId | null>();
  const isOutcome = (step: AnyTransition): boolean => {
    const { at, kind, flight, rules, server, before, after } = step;
    if (at > until) return true;
    if (server !== null && after !== null) {
      const { role, currentTerm: term } = after;
      servers[server - 1] = { ...servers[server - 1], role, term };
    }
    // A message already in flight is not caused by the action.
    if (flight !== null && flight.sentAt < time) return false;
    const news = clientRequestUpdate(step);
    const isOpen = news !== null && open.some(({ client, serial }) => client === step.client && serial === news.serial);
    if (isOpen && news.status !== 'again') return true;
    if (isOpen) again = Math.min(again, at);
    // A leader exists, but this client's request is still open.
    if (isOpen && led < NEVER) waits = Math.min(waits, at);
    // A timeout on a server that was already waiting for replies is a retry. Only count retries that fire a rule,
    // because the others have no narration.
    const isAgain = asks(before) && kind.endsWith('Timeout') && rules.length > 0 && at > time + electionMin;
    if (asked) {
      if (flight?.packet.type === 'ClientRequest') {
        if (after?.status === 'up') tried = null;
        else tried?.add(flight.packet.to);
      }
      // The request was lost before any running server got it, so wait for the client's retry.
      if (tried !== null && kind === 'lose' && flight?.packet.type === 'ClientRequest')
        until = Math.max(until, at + trace.run.config.clients.timeout);
      if (isOpen && tried?.has(news.to) === false) until = at + MAX_TIMEOUTS * electionMax;
      if (flight?.packet.type === 'ClientRequest' && !asks(before) && asks(after)) askers.add(server);
      else if (isAgain && askers.has(server)) inVain = Math.min(inVain, at);
      return false;
    }
    if (becameLeader(step)) elected = server;
    // A leader that steps down has not caught up until its commit index changes.
    if (leaderSteppedDown(step) && !asks(after)) fallen = server;
    const hasCaughtUp = server !== null && server === fallen && commitIndexAdvance(step) !== null;
    if (hasCaughtUp || (elected !== null && isFollowed(servers, elected))) led = Math.min(led, at);
    if (led < NEVER && open.length === 0) return true;
    if (asks(before) && !asks(after)) known = Math.min(known, at);
    else if (leaderSteppedDown(step)) down = Math.min(down, at);
    else if (isAgain) inVain = Math.min(inVain, at);
    return false;
  };
  const found = findTransitionAfter(trace, time, isOutcome)?.at ?? NEVER;
  if (found <= until) return found;
  return [waits, led, down, inVain, known, again].find((at) => at < NEVER) ?? NEVER;
}

/** The fields that tell which leader a server follows. */
type FollowerState = Pick<ProtocolServerView, 'role' | 'term' | 'majority'>;

/** Whether a majority is in the leader's term and no longer campaigning. A leader with term 0 isn't serving yet. */
function isFollowed(servers: readonly FollowerState[], leader: ServerId): boolean {
  const { term, majority } = servers[leader - 1];
  return term > 0 && servers.filter((server) => server.term === term && !asks(server)).length >= majority;
}

const asks = (server: Pick<FollowerState, 'role'> | null): boolean =>
  server?.role === 'candidate' || server?.role === 'precandidate';
