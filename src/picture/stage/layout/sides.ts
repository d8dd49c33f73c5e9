/** Finds the sides of a partitioned network, and orders the servers to match. */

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

/** Groups the servers by partition. An isolated server forms its own group. */
export const sidesAmong = (ids: readonly ServerId[], network: Network): ServerId[][] =>
  groupedBy(ids, (id) => (network.isolated[id - 1] ? -id : network.groups[Math.min(id, network.groups.length) - 1]));

/** The positions in `seating` at which a side begins. In a ring, the first position follows the last. */
export function bordersIn(seating: readonly ServerId[], sides: Sides, arrangement: Arrangement): number[] {
  const sideAt = (place: number) => sides.findIndex((side) => side.includes(seating.at(place) ?? 0));
  return [...seating.keys()].filter((i) => sideAt(i) !== sideAt(i - 1) && (i > 0 || arrangement === 'ring'));
}

/**
 * The order of the servers. They keep their usual order unless a partition's sides interleave, in which case each side
 * is grouped together.
 */
export function seatingOf(ids: readonly ServerId[], sides: Sides, arrangement: Arrangement): readonly ServerId[] {
  if (arrangement === 'roles') return ids;
  const needed = arrangement === 'ring' ? sides.length : sides.length - 1;
  return bordersIn(ids, sides, arrangement).length > needed ? sides.flat() : ids;
}

/**
 * The server that a client sends to, followed by the others on that server's side of a partition. This uses the
 * client's first request since the run's first partition began, falling back to its last request. Without a partition,
 * it's just the server that the client sends to most.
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

/** How many voters are on one side of a partition, and how many there are in all. */
export interface PartitionVoterCount {
  readonly granted: number;
  readonly all: number;
}

/** Counts the voters in a group. Each half of a joint configuration is counted separately. */
export function partitionVoterCountsOf(
  { voters, next }: Configuration,
  group: readonly ServerId[],
): readonly PartitionVoterCount[] {
  return [voters, ...(next === null ? [] : [next])].map((ids) => ({
    granted: ids.filter((id) => group.includes(id)).length,
    all: ids.length,
  }));
}
