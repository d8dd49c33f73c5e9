/** Creating and copying clusters of any protocol. */
import { copyArray } from '../utils';
import {
  DIRECTED_LINK_INDEX_STRIDE,
  type ServerHost,
  type SimulatedClient,
  type SimulatedCluster,
} from './cluster-state';
import type { ProtocolTypes, WorldConfig } from './protocol-types';
import type { DurationRange, Timing } from './run';

/** Creates a cluster of any protocol, with a fully connected network. */
export function createCluster<P extends ProtocolTypes>(
  { servers, clients, network, sites, roundTrips = [] }: WorldConfig,
  timing: Timing,
  options: P['options'],
  start: (id: number) => ServerHost<P>,
): SimulatedCluster<P> {
  const ids = Array.from({ length: servers }, (_, i) => i + 1);
  const links = DIRECTED_LINK_INDEX_STRIDE * (servers + 1);
  return {
    time: 0,
    transitions: 0,
    actionsDone: 0,
    messageCount: 0,
    flightCount: 0,
    timing,
    options,
    hosts: ids.map(start),
    clients: Array.from({ length: clients.count }, (_, i) => createClient(i + 1, clients.interval)),
    network: {
      quality: network,
      ...(sites && { sites, roundTrips }),
      links: {},
      groups: ids.map(() => 0),
      isolated: ids.map(() => false),
      cuts: new Array<boolean>(links).fill(false),
      holds: new Array<boolean>(links).fill(false),
      sent: new Array<number>(links).fill(0),
    },
    flights: [],
    held: [],
  };
}

/** An independent copy that shares immutable parts. */
export function copyCluster<P extends ProtocolTypes>(
  cluster: SimulatedCluster<P>,
  copyServer: (server: P['server']) => P['server'],
  copyMachine: (machine: P['machine']) => P['machine'],
): SimulatedCluster<P> {
  return {
    ...cluster,
    hosts: cluster.hosts.map((host) => copyHost(host, copyServer(host.server), copyMachine(host.store))),
    clients: cluster.clients.map((client) => ({
      ...client,
      pending: client.pending.slice(),
      recent: client.recent.slice(),
    })),
    network: { ...cluster.network, sent: cluster.network.sent.slice() },
    flights: copyArray(cluster.flights),
    held: copyArray(cluster.held),
  };
}

/**
 * Copies a host field by field, like `createRunningHost`. That's much faster than spreading, and searches copy
 * thousands of clusters.
 */
export function copyHost<P extends ProtocolTypes>(
  host: ServerHost<P>,
  server: P['server'],
  store: P['machine'],
): ServerHost<P> {
  return {
    id: host.id,
    status: host.status,
    server,
    durable: host.durable,
    disk: host.disk,
    writeDoneAt: host.writeDoneAt,
    writeStartedAt: host.writeStartedAt,
    writeCause: host.writeCause,
    outbox: copyArray(host.outbox),
    inbox: copyArray(host.inbox),
    electionAt: host.electionAt,
    electionSetAt: host.electionSetAt,
    electionCause: host.electionCause,
    heartbeatAt: host.heartbeatAt,
    heartbeatSetAt: host.heartbeatSetAt,
    heartbeatCause: host.heartbeatCause,
    clockRate: host.clockRate,
    clockOffset: host.clockOffset,
    clockSetAt: host.clockSetAt,
    clockThen: host.clockThen,
    store,
    electionDraws: host.electionDraws,
    diskDraws: host.diskDraws,
  };
}

/** A running host of any protocol, without timers. */
export function createRunningHost<P extends ProtocolTypes>(
  id: number,
  server: P['server'],
  durable: Readonly<P['durable']>,
  disk: DurationRange,
  store: P['machine'],
): ServerHost<P> {
  return {
    id,
    status: 'up',
    server,
    durable,
    disk,
    writeDoneAt: Number.POSITIVE_INFINITY,
    writeStartedAt: 0,
    writeCause: 0,
    outbox: [],
    inbox: [],
    electionAt: Number.POSITIVE_INFINITY,
    electionSetAt: 0,
    electionCause: 0,
    heartbeatAt: Number.POSITIVE_INFINITY,
    heartbeatSetAt: 0,
    heartbeatCause: 0,
    clockRate: 1_000_000,
    clockOffset: 0,
    clockSetAt: 0,
    clockThen: 0,
    store,
    electionDraws: 0,
    diskDraws: 0,
  };
}

function createClient<P extends ProtocolTypes>(id: number, interval: number): SimulatedClient<P> {
  const nextAt = interval > 0 ? interval : Number.POSITIVE_INFINITY;
  return {
    id,
    crashed: false,
    leader: null,
    serial: 0,
    interval,
    nextAt,
    wakeAt: nextAt,
    pending: [],
    recent: [],
    draws: 0,
  };
}
