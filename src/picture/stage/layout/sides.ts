/** The sides of a cut network, and how they are seated. */

import { greatest, groups } from 'd3';
import type { Configuration, ServerId } from '../../../engine/cluster-model';
import type { AnyRun } from '../../../engine/sim';
import { actionsOfType } from '../../../engine/trace/actions-of-type';
import type { Frame } from '../../../engine/trace/frame-types';
import type { Arrangement } from '../stage-view';

type Network = Frame['network'];
type Sides = readonly (readonly ServerId[])[];

const groupedBy = (ids: readonly ServerId[], sideOf: (id: ServerId) => number): ServerId[][] =>
  groups(ids, sideOf).map(([, side]) => side);

/** The groups of a partition, starting with that of S1. A single group means no partition. */
export const partitionGroups = (network: Network): ServerId[][] =>
  groupedBy(
    network.groups.map((_, i) => i + 1),
    (id) => network.groups[id - 1],
  );

/** Those of some servers that hear each other. One that is isolated is a side by itself. */
export const sidesAmong = (ids: readonly ServerId[], network: Network): ServerId[][] =>
  groupedBy(ids, (id) => (network.isolated[id - 1] ? -id : network.groups[Math.min(id, network.groups.length) - 1]));

/** The places at which a side begins. In a ring, the first place follows the last. */
export function bordersIn(seating: readonly ServerId[], sides: Sides, arrangement: Arrangement): number[] {
  const sideAt = (place: number) => sides.findIndex((side) => side.includes(seating.at(place) ?? 0));
  return [...seating.keys()].filter((i) => sideAt(i) !== sideAt(i - 1) && (i > 0 || arrangement === 'ring'));
}

/** Servers keep their seats, unless the sides of a cut interleave. Then each side sits together. */
export function seatingOf(ids: readonly ServerId[], sides: Sides, arrangement: Arrangement): readonly ServerId[] {
  if (arrangement === 'roles') return ids;
  const needed = arrangement === 'ring' ? sides.length : sides.length - 1;
  return bordersIn(ids, sides, arrangement).length > needed ? sides.flat() : ids;
}

/**
 * The server that a client asks, and then the others on its side of a partition. That is taken from the client's first
 * request during the partition, or else from its last. Without a partition, it is the server that it asks most.
 */
export function serversOfClient(run: AnyRun, client: number): readonly ServerId[] {
  const partitions = actionsOfType(run, 'partition').map(({ at, action }) => ({ at, ...action }));
  const requests = actionsOfType(run, 'clientRequest').flatMap(({ at, action }) =>
    action.client === client && action.to !== null ? { at, to: action.to } : [],
  );
  const request = requests.find(({ at }) => at >= partitions[0]?.at) ?? requests.at(-1);
  if (request === undefined) return [];
  const countAt = (id: ServerId) => requests.filter(({ to }) => to === id).length;
  if (partitions.length === 0) return [(greatest(requests.toReversed(), ({ to }) => countAt(to)) ?? request).to];
  const partition = partitions.findLast(({ at }) => at <= request.at) ?? partitions[0];
  return [...new Set([request.to, ...(partition.groups.find((group) => group.includes(request.to)) ?? [])])];
}

/** How many servers of a configuration. */
export interface PartitionVoterCount {
  readonly granted: number;
  readonly all: number;
}

/** How many of the voters a group has. In a joint configuration, those of each half count by themselves. */
export function partitionVoterCountsOf(
  { voters, next }: Configuration,
  group: readonly ServerId[],
): readonly PartitionVoterCount[] {
  return [voters, ...(next === null ? [] : [next])].map((ids) => ({
    granted: ids.filter((id) => group.includes(id)).length,
    all: ids.length,
  }));
}
