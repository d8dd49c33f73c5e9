/** Applies recorded actions to the cluster. An action that's impossible when its time comes does nothing. */

import type { ServerId } from '../cluster-model';
import { assertNever, withoutKey } from '../utils';
import { isWriteHung } from './availability';
import {
  directedLinkIndex,
  type Flight,
  hostClockTime,
  isLinkCut,
  isServerToServerPacket,
  type NetworkState,
  type ServerHost,
  type SimulatedCluster,
} from './cluster-state';
import { pushFlight, updateFlightsInHeap } from './flight-heap';
import { dropFlightsOnCutLinks } from './network';
import type { WorldContext } from './protocol-interface';
import type { ProtocolActionOf, ProtocolTypes } from './protocol-types';
import { WORLD_ACTION_TYPES, type WorldAction } from './run';
import { crashClient, invokeOperation, restartClient, setClientInterval } from './simulated-clients';
import { withRoundTrip } from './sites';
import { timerExpiry, timerStopsOf, timerTimeBetween } from './timer-stops';

const NEVER = Number.POSITIVE_INFINITY;

export function applyAction<P extends ProtocolTypes>(world: WorldContext<P>, action: ProtocolActionOf<P>): void {
  const { cluster, protocol } = world;
  if ('server' in action && cluster.hosts[(action.server as ServerId) - 1] === undefined) return;
  if (cluster.byHand) cluster.byHand = { ...cluster.byHand, between: null };
  if (isOfWorld(action)) change(world, action);
  else protocol.act(action, world.host);
}

/** Whether the action is the same for every protocol. */
function isOfWorld<P extends ProtocolTypes>(action: ProtocolActionOf<P>): action is WorldAction<P['operation']> {
  return WORLD_ACTION_TYPES.includes(action.type);
}

function change<P extends ProtocolTypes>(world: WorldContext<P>, action: WorldAction<P['operation']>): void {
  const { cluster } = world;
  const { network } = cluster;
  if ('server' in action) {
    applyToServer(world, cluster.hosts[action.server - 1], action);
    return;
  }
  if ('from' in action) {
    if (isLink(cluster, action.from, action.to)) applyToLink(world, action);
    return;
  }
  switch (action.type) {
    case 'partition':
      network.groups = groupNumbers(cluster, action.groups);
      dropFlightsOnCutLinks(cluster, world.now);
      return;
    case 'heal':
      network.groups = network.groups.map(() => 0);
      network.isolated = network.isolated.map(() => false);
      network.cuts = network.cuts.map(() => false);
      network.holds = network.holds.map(() => false);
      releaseHeld(world);
      return;
    case 'setNetwork':
      network.quality = action.quality;
      return;
    case 'setRoundTrip':
      if (action.one !== action.other && network.sites?.[Math.max(action.one, action.other)])
        Object.assign(network, withRoundTrip(network, action));
      return;
    case 'setTiming':
      cluster.timing = action.timing;
      world.protocol.retime?.();
      return;
    case 'drop':
      dropFlight(world, action.message);
      return;
    case 'duplicate':
      duplicateFlight(world, action.message);
      return;
    case 'deliver':
      deliverFlight(world, action.message);
      return;
    case 'clientRequest': {
      const client = cluster.clients[action.client - 1];
      if (client !== undefined) invokeOperation(world, client, action.operation, action.to, action.once);
      return;
    }
    case 'setClients':
      for (const client of cluster.clients) setClientInterval(world, client, action.interval, action.steady);
      return;
    case 'setClientTimeout':
      cluster.clientTimeouts = { timeout: action.timeout, patience: action.patience };
      for (const client of cluster.clients) client.pending = client.pending.map((one) => ({ ...one, once: true }));
      return;
    case 'crashClient':
    case 'restartClient': {
      const client = cluster.clients[action.client - 1];
      if (client === undefined) return;
      if (action.type === 'crashClient') crashClient(client);
      else restartClient(world, client);
      return;
    }
    default:
      assertNever(action);
  }
}

function applyToServer<P extends ProtocolTypes>(
  world: WorldContext<P>,
  host: ServerHost<P>,
  action: Extract<WorldAction<P['operation']>, { server: ServerId }>,
): void {
  const { cluster } = world;
  const { network } = cluster;
  switch (action.type) {
    case 'crash':
      if (host.status !== 'crashed') crashHost(world, host);
      return;
    case 'restart':
      if (host.status !== 'crashed') return;
      host.status = 'up';
      world.protocol.restart(host);
      world.protocol.begin(host, true);
      return;
    case 'pause':
      if (host.status === 'up') host.status = 'paused';
      return;
    case 'resume':
      if (host.status === 'paused') host.status = 'up';
      return;
    case 'expireTimer':
      expireTimer(world, host);
      return;
    case 'setClock':
      setClock(world, host, action.rate, action.offset);
      return;
    case 'setDisk':
      host.disk = action.latency;
      // A write that's merely slow ends when it was going to. One that hangs would outlast the repair.
      if (isWriteHung(host)) host.writeDoneAt = Math.min(host.writeDoneAt, world.now + action.latency.max);
      return;
    case 'isolate':
    case 'rejoin':
      network.isolated = network.isolated.map((isolated, i) =>
        i === host.id - 1 ? action.type === 'isolate' : isolated,
      );
      dropFlightsOnCutLinks(cluster, world.now);
      return;
    default:
      assertNever(action);
  }
}

function applyToLink<P extends ProtocolTypes>(
  world: WorldContext<P>,
  action: Extract<WorldAction<P['operation']>, { from: ServerId }>,
): void {
  const { cluster } = world;
  const { network } = cluster;
  const at = directedLinkIndex(action.from, action.to);
  const changed = (flags: readonly boolean[], value: boolean) => flags.map((flag, i) => (i === at ? value : flag));
  switch (action.type) {
    case 'cut':
    case 'repair':
      network.cuts = changed(network.cuts, action.type === 'cut');
      dropFlightsOnCutLinks(cluster, world.now);
      return;
    case 'hold':
      network.holds = changed(network.holds, true);
      return;
    case 'release':
      network.holds = changed(network.holds, false);
      releaseHeld(world);
      return;
    case 'setLink':
      network.links = { ...network.links, [at]: action.quality };
      return;
    case 'resetLink':
      network.links = withoutKey(network.links, at);
      return;
    default:
      assertNever(action);
  }
}

/**
 * Crashes a server. It loses its memory, its timers, any disk write in progress, and the messages in its inbox and
 * outbox.
 */
export function crashHost<P extends ProtocolTypes>(world: WorldContext<P>, host: ServerHost<P>): void {
  host.status = 'crashed';
  world.protocol.restart(host);
  host.electionAt = NEVER;
  host.heartbeatAt = NEVER;
  host.writeDoneAt = NEVER;
  host.outbox = [];
  for (const flight of host.inbox) world.emit({ type: 'lose', flight, reason: 'crashed' });
  host.inbox = [];
}

function expireTimer<P extends ProtocolTypes>(world: WorldContext<P>, host: ServerHost<P>): void {
  if (host.status === 'crashed') return;
  const { now, cluster } = world;
  if (host.electionAt < NEVER) {
    host.electionAt = now;
    host.electionCause = cluster.transitions;
  } else if (host.heartbeatAt < NEVER) {
    host.heartbeatAt = now;
    host.heartbeatCause = cluster.transitions;
  }
}

/** Changes a server's clock. Running timers keep their remaining time as measured by that clock. */
function setClock<P extends ProtocolTypes>(
  world: WorldContext<P>,
  host: ServerHost<P>,
  rate: number,
  offset: number,
): void {
  const { now } = world;
  const hold = timerStopsOf(world.cluster, undefined);
  const rescaled = (at: number) =>
    at === NEVER || at <= now
      ? at
      : timerExpiry(hold, now, Math.round((timerTimeBetween(hold, now, at) * host.clockRate) / rate));
  host.electionAt = rescaled(host.electionAt);
  host.heartbeatAt = rescaled(host.heartbeatAt);
  host.clockThen = hostClockTime(host, now);
  host.clockSetAt = now;
  host.clockRate = rate;
  host.clockOffset = offset;
}

/** Each server's partition group, counting from 1, or 0 for a server that isn't in any group. */
function groupNumbers<P extends ProtocolTypes>(
  cluster: SimulatedCluster<P>,
  groups: readonly (readonly ServerId[])[],
): NetworkState['groups'] {
  return cluster.hosts.map(({ id }) => groups.findIndex((group) => group.includes(id)) + 1);
}

/** Delivers the messages waiting at links that are no longer held, in order. */
function releaseHeld<P extends ProtocolTypes>(world: WorldContext<P>): void {
  const { held, network, flights } = world.cluster;
  // Give each flight its own microsecond, because flights that are due together would arrive in the order they were
  // sent, not the order they were held.
  let released = 0;
  for (const flight of held.splice(0)) {
    const { packet } = flight;
    if (isServerToServerPacket(packet) && network.holds[directedLinkIndex(packet.from, packet.to)]) held.push(flight);
    else pushFlight(flights, { ...flight, due: world.now + released++ });
  }
}

function dropFlight<P extends ProtocolTypes>(world: WorldContext<P>, key: number): void {
  const flight = takeFlight(world.cluster, key);
  if (flight !== null) world.emit({ type: 'lose', flight, reason: 'dropped' });
}

function duplicateFlight<P extends ProtocolTypes>(world: WorldContext<P>, key: number): void {
  const { cluster, now } = world;
  const flight = findFlight(cluster, key);
  if (flight === null || !isServerToServerPacket(flight.packet)) return;
  const lag = Math.max(1000, Math.floor((flight.arrivesAt - flight.sentAt) / 4));
  const arrivesAt = Math.max(now, flight.arrivesAt) + lag;
  const due = flight.dropReason === null ? arrivesAt : flight.due + lag;
  const copy: Flight<P> = { ...flight, key: ++cluster.flightCount, arrivesAt, due };
  pushFlight(cluster.flights, copy);
  world.emit({ type: 'duplicate', flight: copy });
}

/** Delivers a message immediately, even through a held link, but not through a cut one. */
export function deliverFlight<P extends ProtocolTypes>(world: WorldContext<P>, key: number): void {
  const { cluster, now } = world;
  const flight = findFlight(cluster, key);
  if (flight === null || cluster.hosts.some(({ inbox }) => inbox.includes(flight))) return;
  const { packet } = flight;
  if (isServerToServerPacket(packet) && isLinkCut(cluster.network, packet.from, packet.to)) return;
  takeFlight(cluster, key);
  const arrivesAt = Math.min(now, flight.arrivesAt);
  pushFlight(cluster.flights, { ...flight, dropReason: null, arrivesAt, due: now, forced: true });
}

/** All messages in transit: in flight, held, or waiting at a server. */
export function allMessagesInFlight<P extends ProtocolTypes>(cluster: SimulatedCluster<P>): Flight<P>[] {
  return [...cluster.flights, ...cluster.held, ...cluster.hosts.flatMap((host) => host.inbox)];
}

export function findFlight<P extends ProtocolTypes>(cluster: SimulatedCluster<P>, key: number): Flight<P> | null {
  return allMessagesInFlight(cluster).find((flight) => flight.key === key) ?? null;
}

function takeFlight<P extends ProtocolTypes>(cluster: SimulatedCluster<P>, key: number): Flight<P> | null {
  const flight = findFlight(cluster, key);
  const others = (other: Flight<P>) => other.key !== key;
  updateFlightsInHeap(cluster.flights, (other) => (others(other) ? other : null));
  cluster.held = cluster.held.filter(others);
  for (const host of cluster.hosts) host.inbox = host.inbox.filter(others);
  return flight;
}

function isLink<P extends ProtocolTypes>(cluster: SimulatedCluster<P>, from: ServerId, to: ServerId): boolean {
  return cluster.hosts[from - 1] !== undefined && cluster.hosts[to - 1] !== undefined && from !== to;
}
