/** Simulated clients contact the last known leader, follow redirects, retry, and eventually give up. */

import type { ServerId } from '../cluster-model';
import { seededRandom, seededRandomBetween } from '../utils';
import {
  type ClientResponse,
  type FinishedOperation,
  MAX_FINISHED_OPERATIONS,
  type PendingOperation,
  type SimulatedClient,
} from './cluster-state';
import type { WorldContext } from './protocol-interface';
import type { ClientCommandOf, ProtocolTypes } from './protocol-types';
import { clientRandomStream } from './random-streams';
import type { Microseconds } from './run';
import { areTimersStopped, timerExpiry, timerStopsOf } from './timer-stops';

const NEVER = Number.POSITIVE_INFINITY;

/**
 * Starts an operation.
 *
 * @param to the server to ask until it redirects, or null for the known leader or a random server
 */
export function invokeOperation<P extends ProtocolTypes>(
  world: WorldContext<P>,
  client: SimulatedClient<P>,
  operation: P['operation'],
  to: ServerId | null,
  once?: true,
): void {
  if (client.crashed) return;
  const pinned = to !== null && world.cluster.hosts[to - 1] !== undefined;
  const target = pinned ? to : (client.leader ?? anyServer(world, client, 0));
  const serial = ++client.serial;
  const request = { serial, operation, target, pinned, once, attempts: 1, invokedAt: world.now };
  const pending = sendRequest(world, client, request);
  client.pending = [...client.pending, pending];
  world.emit({ type: 'invoke', client: client.id, serial, operation });
  setWakeTime(client);
}

/** Starts the client's next automatic operation, retries one, or gives up on one. */
export function handleClientTimer<P extends ProtocolTypes>(world: WorldContext<P>, client: SimulatedClient<P>): void {
  const { now } = world;
  if (client.nextAt <= now) {
    const isWaiting = client.pending.some(({ once }) => !(once && client.steady));
    if (!isWaiting) invokeOperation(world, client, ownOperation(world, client), null);
    client.nextAt = now + randomPause(world, client);
  } else {
    const overdue = client.pending.find((pending) => pending.retryAt <= now);
    if (overdue !== undefined) retry(world, client, overdue);
  }
  setWakeTime(client);
}

export function handleClientResponse<P extends ProtocolTypes>(
  world: WorldContext<P>,
  client: SimulatedClient<P>,
  response: ClientResponse,
): void {
  const pending = client.pending.find(({ serial }) => serial === response.serial);
  if (pending === undefined || client.crashed) return;
  const { answer, from } = response;
  if (answer.type === 'done') {
    client.leader = from;
    const { index, value, ok } = answer;
    finish(world, client, pending, { status: ok ? 'ok' : 'fail', target: from, index, value });
  } else if (answer.leader !== null && answer.leader !== pending.target) {
    client.leader = answer.leader;
    if (!pending.once) resend(world, client, pending, answer.leader);
  } else if (client.leader === from) {
    // The redirect names no new server to ask, so the client forgets this leader and waits for its timeout.
    client.leader = null;
  }
  setWakeTime(client);
}

/** Sets the average time between the client's automatic operations. An interval of 0 stops them. */
export function setClientInterval<P extends ProtocolTypes>(
  world: WorldContext<P>,
  client: SimulatedClient<P>,
  interval: Microseconds,
  steady?: true,
): void {
  if (steady || client.steady) client.steady = steady;
  client.interval = interval;
  client.nextAt = interval > 0 ? world.now + randomPause(world, client) : NEVER;
  setWakeTime(client);
}

/** Stops the client. Its pending operations survive, because it needs them to execute each one exactly once. */
export function crashClient<P extends ProtocolTypes>(client: SimulatedClient<P>): void {
  client.crashed = true;
  client.leader = null;
  setWakeTime(client);
}

/** Restarts the client. It retries its pending operations at once, with the same serials (D§6.3). */
export function restartClient<P extends ProtocolTypes>(world: WorldContext<P>, client: SimulatedClient<P>): void {
  if (!client.crashed) return;
  client.crashed = false;
  for (const pending of client.pending)
    resend(world, client, pending, pending.pinned ? pending.target : anyServer(world, client, 0));
  if (client.interval > 0) client.nextAt = world.now + randomPause(world, client);
  setWakeTime(client);
}

/** Sends the latest pending operation of a client, if there is one, to this server. */
export function retryLatestOperation<P extends ProtocolTypes>(world: WorldContext<P>, id: number, to: ServerId): void {
  const client = world.cluster.clients[id - 1];
  const pending = client?.pending.at(-1);
  if (pending === undefined || client.crashed || world.cluster.hosts[to - 1] === undefined) return;
  resend(world, client, pending, to);
  setWakeTime(client);
}

function retry<P extends ProtocolTypes>(
  world: WorldContext<P>,
  client: SimulatedClient<P>,
  pending: PendingOperation<P>,
): void {
  const { patience } = world.cluster.clientTimeouts ?? world.run.config.clients;
  if (world.now - pending.invokedAt >= patience) {
    finish(world, client, pending, { status: 'unknown', target: pending.target, index: 0, value: null });
    return;
  }
  if (client.leader === pending.target) client.leader = null;
  const target = pending.pinned ? pending.target : (client.leader ?? anyServer(world, client, pending.target));
  resend(world, client, pending, target);
}

function resend<P extends ProtocolTypes>(
  world: WorldContext<P>,
  client: SimulatedClient<P>,
  pending: PendingOperation<P>,
  target: ServerId,
): void {
  const again = sendRequest(world, client, { ...pending, target, attempts: pending.attempts + 1 });
  client.pending = client.pending.map((other) => (other === pending ? again : other));
}

function sendRequest<P extends ProtocolTypes>(
  world: WorldContext<P>,
  client: SimulatedClient<P>,
  pending: Omit<PendingOperation<P>, 'retryAt' | 'cause'>,
): PendingOperation<P> {
  const { cluster, run, now } = world;
  const { serial, operation, target } = pending;
  const oldest = client.pending.length > 0 ? Math.min(serial, client.pending[0].serial) : serial;
  const command: ClientCommandOf<P> = { type: 'client', client: client.id, serial, oldest, operation };
  world.transmit({ type: 'ClientRequest', id: ++cluster.messageCount, from: client.id, to: target, command });
  const { pinned, once, attempts, invokedAt } = pending;
  const timerStops = timerStopsOf(cluster, run.config.timerStops);
  const clients = cluster.clientTimeouts ?? run.config.clients;
  // A request that was sent `once` or while timers were stopped isn't retried. The client waits and then gives up.
  const wait = once || areTimersStopped(timerStops, invokedAt) ? clients.patience : clients.timeout;
  const retryAt = timerExpiry(timerStops, now, wait);
  const sent = { serial, operation, target, pinned, attempts, invokedAt, retryAt, cause: cluster.transitions };
  return once ? { ...sent, once } : sent;
}

function finish<P extends ProtocolTypes>(
  world: WorldContext<P>,
  client: SimulatedClient<P>,
  pending: PendingOperation<P>,
  outcome: Pick<FinishedOperation, 'status' | 'target' | 'index' | 'value'>,
): void {
  const { serial, operation, invokedAt, attempts } = pending;
  client.pending = client.pending.filter((other) => other !== pending);
  client.recent = [
    ...client.recent.slice(1 - MAX_FINISHED_OPERATIONS),
    { serial, operation, invokedAt, attempts, finishedAt: world.now, ...outcome },
  ];
  const { status, value } = outcome;
  world.emit({ type: 'return', client: client.id, serial, operation, status, value });
}

function ownOperation<P extends ProtocolTypes>(world: WorldContext<P>, client: SimulatedClient<P>): P['operation'] {
  return world.protocol.operation(seededRandom(world.run.seed, clientRandomStream(client.id), client.draws++), client);
}

/** A random pause of 0.5 to 1.5 intervals. */
function randomPause<P extends ProtocolTypes>(world: WorldContext<P>, client: SimulatedClient<P>): Microseconds {
  const { interval, id } = client;
  const half = Math.floor(interval / 2);
  return Math.max(
    1,
    seededRandomBetween(world.run.seed, clientRandomStream(id), client.draws++, half, interval + half),
  );
}

function anyServer<P extends ProtocolTypes>(
  world: WorldContext<P>,
  client: SimulatedClient<P>,
  except: ServerId,
): ServerId {
  const others = world.cluster.hosts
    .filter((host) => host.id !== except && world.protocol.takesRequests(host))
    .map(({ id }) => id);
  if (others.length === 0) return 1;
  return others[seededRandom(world.run.seed, clientRandomStream(client.id), client.draws++) % others.length];
}

function setWakeTime<P extends ProtocolTypes>(client: SimulatedClient<P>): void {
  if (client.crashed) {
    client.wakeAt = NEVER;
    return;
  }
  let wakeAt = client.nextAt;
  for (const { retryAt } of client.pending) if (retryAt < wakeAt) wakeAt = retryAt;
  client.wakeAt = wakeAt;
}
