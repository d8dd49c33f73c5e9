/** The lines of exported traces that say which servers reach each other. */
import type { ServerId } from '../../cluster-model';
import { isLinkCut, type NetworkState, type ServerHost } from '../../sim';
import { exportedServerId, type JsonFields } from './export-state';

interface NetworkedCluster {
  readonly network: NetworkState;
  readonly hosts: readonly Pick<ServerHost, 'id'>[];
}

/** Remembers what was written last: the groups, and the links cut in one direction. */
export class PartitionTraceWriter {
  private groups: string | null = null;
  private cuts: readonly string[] = [];

  /** The lines that describe how the network has changed since it was last written. */
  changes(cluster: NetworkedCluster): JsonFields[] {
    const { network, hosts } = cluster;
    const groups = effectiveGroups(cluster);
    const partition = groups.length > 1 ? JSON.stringify(groups) : null;
    const cuts = hosts.flatMap(({ id: from }) =>
      hosts
        .filter(({ id: to }) => to !== from && isLinkCut(network, from, to) && isOneWayOnly(groups, from, to))
        .map(({ id: to }) => `${from} ${to}`),
    );
    if (partition === this.groups && cuts.join() === this.cuts.join()) return [];
    const lines: JsonFields[] = this.cuts.map((cut) => ({ kind: 'uncut', ...linkOf(cut), oneWay: true }));
    if (this.groups !== null) lines.push({ kind: 'heal' });
    if (partition !== null)
      lines.push({ kind: 'partition', groups: groups.map((group) => group.map(exportedServerId)) });
    for (const cut of cuts) lines.push({ kind: 'cut', ...linkOf(cut), oneWay: true });
    this.groups = partition;
    this.cuts = cuts;
    return lines;
  }
}

/** The groups that result from partitions and isolation together. */
function effectiveGroups({ hosts, network }: NetworkedCluster): ServerId[][] {
  const groups = new Map<string, ServerId[]>();
  for (const { id } of hosts) {
    const key = network.isolated[id - 1] ? `alone ${id}` : `group ${network.groups[id - 1]}`;
    groups.set(key, [...(groups.get(key) ?? []), id]);
  }
  return [...groups.values()];
}

/** Whether a link is cut by a one-way cut, not by the groups. */
function isOneWayOnly(groups: readonly (readonly ServerId[])[], from: ServerId, to: ServerId): boolean {
  return groups.some((group) => group.includes(from) && group.includes(to));
}

function linkOf(cut: string): JsonFields {
  const [from, to] = cut.split(' ');
  return { from: `S${from}`, to: `S${to}` };
}
