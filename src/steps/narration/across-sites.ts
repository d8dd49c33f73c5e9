/** Why a commit took as long as it did, in a cluster with sites. */
import { least } from 'd3';
import type { LogIndex, ServerId } from '../../engine/cluster-model';
import { canExchange, type Microseconds, roundTripBetween, siteOf } from '../../engine/sim';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { CommitAcrossSites } from '../../i18n/situation-text-params';

/** Null unless every server that the leader could reach sooner had acknowledged, so that distance is the reason. */
export function commitAcrossSites(
  trace: RaftTrace,
  leader: ServerId,
  index: LogIndex,
  { at, by }: { readonly at: Microseconds; readonly by?: ServerId | null },
): CommitAcrossSites | null {
  const { sites = [] } = trace.run.config;
  const [home, last] = [siteOf(sites, leader), siteOf(sites, by ?? 0)];
  if (home === undefined || last === undefined) return null;
  const cluster = clusterAt(trace, at);
  const { configuration, matchIndex } = cluster.hosts[leader - 1].server;
  if (configuration.next !== null) return null;
  const { voters } = configuration;
  const hasCopy = (id: ServerId) => id === leader || matchIndex[id] >= index;
  const isLost = (id: ServerId) => cluster.hosts[id - 1].status !== 'up' || !canExchange(cluster.network, leader, id);
  const tripTo = (site: typeof home) => (site === home ? 0 : roundTripBetween(cluster.network, home, site).max);
  const nearer = sites.filter((site) => tripTo(site) < tripTo(last));
  if (!nearer.every(({ servers }) => servers.every((id) => !voters.includes(id) || hasCopy(id) || isLost(id))))
    return null;
  const majority = Math.floor(voters.length / 2) + 1;
  const lost = nearer.filter(({ servers }) => servers.every((id) => isLost(id) && !hasCopy(id)));
  return {
    home: home.name,
    last: last.name,
    majority,
    outside: Math.max(0, majority - home.servers.filter((id) => voters.includes(id) && hasCopy(id)).length),
    isNearest:
      tripTo(
        least(
          sites.filter((site) => site !== home),
          tripTo,
        ) ?? home,
      ) === tripTo(last),
    lost: lost.map(({ name }) => name),
    areLostDown: lost.every(({ servers }) => servers.every((id) => cluster.hosts[id - 1].status === 'crashed')),
  };
}
