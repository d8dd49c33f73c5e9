/** A fingerprint of a cluster's state. Clusters with equal hashes almost certainly had the same history. */

import { entriesBetween, type Log } from '../cluster-model';
import type { Snapshot } from '../raft';
import { hashText } from '../utils';
import type { ServerHost, SimulatedCluster } from './cluster-state';
import type { ProtocolTypes } from './protocol-types';
import type { RaftTypes } from './raft-types';

/** How many of each log's last entries are hashed. */
const TAIL = 256;

/** 16 hexadecimal digits, the same in every JavaScript engine. */
export function hashCluster<P extends ProtocolTypes = RaftTypes>(
  cluster: SimulatedCluster<P>,
  partsOf: (host: ServerHost<P>) => unknown = hostParts as never,
): string {
  const { hosts, clients, network, flights, held, ...rest } = cluster;
  const inOrder = flights.slice().sort((a, b) => a.key - b.key);
  const parts = [rest, clients, network, hosts.map(partsOf), inOrder, held];
  return hashText(JSON.stringify(parts, withoutChains));
}

function hostParts(host: ServerHost): unknown {
  const { server, durable, store, ...rest } = host;
  const { log, snapshot, options: _options, initial: _initial, ...state } = server;
  return [
    rest,
    state,
    logParts(log),
    snapshotParts(snapshot),
    { ...durable, log: [durable.log.index, durable.log.term], snapshot: snapshotParts(durable.snapshot) },
    [...store.values],
    [...store.sessions].map(([client, { oldest, answers }]) => [client, oldest, [...answers]]),
  ];
}

function snapshotParts(snapshot: Snapshot | null): unknown {
  return snapshot === null ? null : [snapshot.last.index, snapshot.last.term, snapshot.configuration];
}

function logParts(log: Log): unknown {
  return entriesBetween(log, log.index - TAIL + 1, log.index).map(({ index, term, command }) => [index, term, command]);
}

/**
 * Drops snapshot images and the links between entries, which would pull in their whole history. It also replaces
 * Infinity, which JSON can't represent.
 */
function withoutChains(key: string, value: unknown): unknown {
  if (key === 'previous' || key === 'jump' || key === 'image') return undefined;
  return value === Number.POSITIVE_INFINITY ? 'never' : value;
}
