/** Abstract states of any protocol for the guided search: the servers' visible states, ignoring their ids. */
import { type AnyCluster, type AnyTransition, directedLinkIndex, type Microseconds } from '../engine/sim';
import type { ProtocolKit } from '../engine/trace/protocol-kit';
import type { SearchStateKey } from './search-frontier';

/** Records each abstract state with a time at which an action can be inserted. */
export class SearchStateCollector {
  readonly found: { readonly situation: SearchStateKey; readonly at: Microseconds }[] = [];
  private readonly kit: ProtocolKit;
  private servers: SearchStateKey[] = [];
  private now: SearchStateKey | null = null;
  private since: Microseconds = 0;

  constructor(kit: ProtocolKit) {
    this.kit = kit;
  }

  begin(cluster: AnyCluster): void {
    this.servers = cluster.hosts.map((host) => stateOf(this.kit, cluster, host));
    this.now = situationOf(cluster, this.servers);
    this.since = cluster.time;
  }

  /** Observes a transition. Nothing is recorded until collecting has begun. */
  readonly see = ({ server, client, action, at }: AnyTransition, cluster: AnyCluster): void => {
    if (this.now === null) return;
    this.end(at);
    this.since = at;
    const before = server === null ? null : this.servers[server - 1];
    if (server !== null) this.servers[server - 1] = stateOf(this.kit, cluster, cluster.hosts[server - 1]);
    const isSame = server === null || before?.cell === this.servers[server - 1].cell;
    if (!isSame || action !== null || client !== null) this.now = situationOf(cluster, this.servers);
  };

  end(until: Microseconds): void {
    const at = roundBetween(this.since, until);
    if (at !== null && this.now !== null) this.found.push({ situation: this.now, at });
  }
}

const GRIDS = [10_000, 5000, 1000, 500];

/** The roundest time that's soon after `from` and before `to`, or null if there's no room. */
function roundBetween(from: Microseconds, to: Microseconds): Microseconds | null {
  const times = GRIDS.map((grid) => (Math.floor(from / grid) + 1) * grid);
  return times.find((at) => at < to) ?? null;
}

/** A key for what a server is doing and has stored. */
function stateOf(kit: ProtocolKit, cluster: AnyCluster, host: AnyCluster['hosts'][number]): SearchStateKey {
  const { role, term, commitIndex, stateLabel, log, stored } = kit.viewOf(host, cluster, cluster.time);
  let entries = '';
  for (let entry = log; entry.previous !== null; entry = entry.previous) {
    const { note = entry.term, look = '' } = stored?.get(entry) ?? {};
    entries += `${entry.command.type === 'opaque' ? entry.command.text : ''}${note}${look},`;
  }
  const region = `${role === 'leader' ? 'L' : ''}${entries}${commitIndex}`;
  const isWriting = host.writeDoneAt < Number.POSITIVE_INFINITY;
  return { cell: `${host.status}${isWriting}${role}${term}${stateLabel?.state}${region}`, region };
}

function situationOf({ hosts, network, clients }: AnyCluster, servers: readonly SearchStateKey[]): SearchStateKey {
  const order = hosts.map((_, i) => i).sort((a, b) => compare(servers[a].cell, servers[b].cell) || a - b);
  let cell = '';
  for (const a of order) {
    cell += `|${servers[a].cell}${network.isolated[a]}`;
    for (const [i, b] of order.entries()) if (network.cuts[directedLinkIndex(a + 1, b + 1)]) cell += i;
  }
  for (const { pending, serial } of clients) cell += `|${serial}.${pending.length}`;
  return { cell, region: order.map((i) => servers[i].region).join('|') };
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
