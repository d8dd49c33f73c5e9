/** The moves that both searches use to begin or end a failure. */

import type { AnyCluster } from '../engine/sim';

type Cluster = Pick<AnyCluster, 'network'> & {
  readonly hosts: readonly Pick<AnyCluster['hosts'][number], 'id' | 'status'>[];
};

export const crashMoves = ({ hosts }: Cluster) =>
  hosts.map(({ id, status }) => ({ type: status === 'crashed' ? 'restart' : 'crash', server: id }) as const);

/** @param most how many servers may be isolated at once */
export function isolationMoves({ hosts, network }: Cluster, most: number) {
  const isFull = network.isolated.filter(Boolean).length >= most;
  const some = hosts.filter(({ id }) => network.isolated[id - 1] || !isFull);
  return some.map(({ id }) => ({ type: network.isolated[id - 1] ? 'rejoin' : 'isolate', server: id }) as const);
}

export const linksOf = ({ hosts }: Cluster) =>
  hosts.flatMap(({ id: from }) => hosts.filter(({ id }) => id !== from).map(({ id: to }) => ({ from, to })));
