/**
 * The network, whose directed links delay, lose, duplicate, and reorder the messages of any protocol. A message is lost
 * if its link is cut at any moment of its flight, so the picture can show its fate in advance. Clients can reach every
 * server.
 */

import type { ServerId } from '../cluster-model';
import { seededRandom, seededRandomBetween } from '../utils';
import {
  directedLinkIndex,
  type Flight,
  isLinkCut,
  isServerToServerPacket,
  LOST_MESSAGE_PATH_FRACTION,
  type NetworkState,
  type Packet,
  type SimulatedCluster,
  type TransitionNumber,
} from './cluster-state';
import { pushFlight, updateFlightsInHeap } from './flight-heap';
import type { ProtocolTypes } from './protocol-types';
import {
  duplicateLatencyRandomStream,
  duplicationRandomStream,
  latencyRandomStream,
  latencyShapeRandomStream,
  lossRandomStream,
} from './random-streams';
import type { LinkQuality, Microseconds } from './run';
import { qualityOfLink } from './sites';

const MILLION = 1_000_000;

/** Sends a packet and returns its flight. Call `maybeDuplicateFlight` afterward. */
export function transmitPacket<P extends ProtocolTypes>(
  cluster: SimulatedCluster<P>,
  seed: number,
  packet: Packet<P>,
  now: Microseconds,
  cause: TransitionNumber,
): Flight<P> {
  const { network } = cluster;
  const between = isServerToServerPacket(packet);
  // Client messages use the rows and columns of the table that no pair of servers uses.
  const at = between ? directedLinkIndex(packet.from, packet.to) : clientLink(packet);
  const n = network.sent[at]++;
  const quality = between ? qualityOfLink(network, packet.from, packet.to) : network.quality;
  const dropReason = between ? doomOf(network, quality, seed, at, n, packet.from, packet.to) : null;
  return launch(cluster, packet, now, latencyOf(quality, seed, latencyRandomStream(at), at, n), dropReason, cause);
}

/** Returns the second flight if the network duplicates the message that `transmitPacket` has just sent, otherwise null. */
export function maybeDuplicateFlight<P extends ProtocolTypes>(
  cluster: SimulatedCluster<P>,
  seed: number,
  { packet, sentAt, dropReason, cause }: Flight<P>,
): Flight<P> | null {
  if (!isServerToServerPacket(packet)) return null;
  const { network } = cluster;
  const at = directedLinkIndex(packet.from, packet.to);
  const quality = qualityOfLink(network, packet.from, packet.to);
  const n = network.sent[at] - 1;
  if (quality.duplication === 0 || seededRandom(seed, duplicationRandomStream(at), n) % MILLION >= quality.duplication)
    return null;
  return launch(
    cluster,
    packet,
    sentAt,
    latencyOf(quality, seed, duplicateLatencyRandomStream(at), at, n),
    dropReason,
    cause,
  );
}

/**
 * Call this after cutting links. Their messages are lost when they reach the cut, or immediately if they're already
 * past it.
 */
export function dropFlightsOnCutLinks<P extends ProtocolTypes>(cluster: SimulatedCluster<P>, now: Microseconds): void {
  const { network, flights, held } = cluster;
  const dropReason = (flight: Flight<P>): Flight<P> => {
    const { packet, sentAt, arrivesAt } = flight;
    if (flight.dropReason === 'cut' || !isServerToServerPacket(packet) || !isLinkCut(network, packet.from, packet.to))
      return flight;
    return { ...flight, dropReason: 'cut', due: Math.max(now, messageLossTime(sentAt, arrivesAt)) };
  };
  updateFlightsInHeap(flights, dropReason);
  // Messages that are waiting on a held link or in an inbox haven't been received yet, so they're lost too.
  for (const waiting of [held, ...cluster.hosts.map((host) => host.inbox)]) {
    for (const flight of waiting.splice(0)) {
      const changed = dropReason(flight);
      if (changed === flight) waiting.push(flight);
      else pushFlight(flights, { ...changed, due: now });
    }
  }
}

/** When a message that is lost in transit disappears. */
export function messageLossTime(sentAt: Microseconds, arrivesAt: Microseconds): Microseconds {
  return sentAt + Math.floor((arrivesAt - sentAt) * LOST_MESSAGE_PATH_FRACTION);
}

function launch<P extends ProtocolTypes>(
  cluster: SimulatedCluster<P>,
  packet: Packet<P>,
  now: Microseconds,
  latency: Microseconds,
  dropReason: 'cut' | 'loss' | null,
  cause: TransitionNumber,
): Flight<P> {
  const arrivesAt = now + latency;
  const due = dropReason === null ? arrivesAt : messageLossTime(now, arrivesAt);
  const flight: Flight<P> = { key: ++cluster.flightCount, packet, sentAt: now, arrivesAt, due, dropReason, cause };
  pushFlight(cluster.flights, flight);
  return flight;
}

function doomOf(
  network: NetworkState,
  quality: LinkQuality,
  seed: number,
  at: number,
  n: number,
  from: ServerId,
  to: ServerId,
): 'cut' | 'loss' | null {
  if (isLinkCut(network, from, to)) return 'cut';
  return quality.loss > 0 && seededRandom(seed, lossRandomStream(at), n) % MILLION < quality.loss ? 'loss' : null;
}

function latencyOf(quality: LinkQuality, seed: number, stream: number, at: number, n: number): Microseconds {
  const { min, max } = quality.latency;
  switch (quality.shape) {
    case 'uniform':
      return seededRandomBetween(seed, stream, n, min, max);
    case 'triangular': {
      const other = seededRandomBetween(seed, latencyShapeRandomStream(at), n, min, max);
      return (seededRandomBetween(seed, stream, n, min, max) + other) >> 1;
    }
    case 'tail': {
      // The number of leading zeros is k with probability 2^-(k+1), so each doubling is half as likely as the last.
      const doublings = Math.min(6, Math.clz32(seededRandom(seed, latencyShapeRandomStream(at), n)));
      return min + Math.floor((seededRandomBetween(seed, stream, n, 0, max - min) * (1 << doublings)) / 2);
    }
  }
}

function clientLink<P extends ProtocolTypes>(packet: Packet<P>): number {
  return packet.type === 'ClientRequest' ? directedLinkIndex(0, packet.to) : directedLinkIndex(packet.from, 0);
}
