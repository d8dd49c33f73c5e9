/** What the narration adds in a cluster with sites. */
import { least } from 'd3';
import type { LogIndex, ServerId } from '../../engine/cluster-model';
import { canExchange, isLinkCut, linksBetween, type Microseconds, roundTripBetween, siteOf } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { CommitAcrossSites, Situation } from '../../i18n/situation-text-params';
import { isolated } from '../../ui/text-direction';

/** A commit that took this much longer than its round trip also waited for something else, such as an earlier request. */
const SLACK = { share: 1.2, microseconds: 3000 };

/** Null unless distance is the reason: every nearer server had acknowledged or was lost, and the time fits the trip. */
export function commitAcrossSites(
  trace: RaftTrace,
  leader: ServerId,
  index: LogIndex,
  appendedAt: Microseconds,
  { at, by }: { readonly at: Microseconds; readonly by?: ServerId | null },
): CommitAcrossSites | null {
  if (trace.run.config.sites === undefined) return null;
  const cluster = clusterAt(trace, at);
  const { sites = [] } = cluster.network;
  const [home, last] = [siteOf(sites, leader), siteOf(sites, by ?? 0)];
  if (home === undefined || last === undefined) return null;
  const { configuration, matchIndex } = cluster.hosts[leader - 1].server;
  if (configuration.next !== null) return null;
  const { voters } = configuration;
  const hasCopy = (id: ServerId) => id === leader || matchIndex[id] >= index;
  const isLost = (id: ServerId) => cluster.hosts[id - 1].status !== 'up' || !canExchange(cluster.network, leader, id);
  const tripTo = (site: typeof home) => (site === home ? 0 : roundTripBetween(cluster.network, home, site).max);
  if (last !== home && at - appendedAt > tripTo(last) * SLACK.share + SLACK.microseconds) return null;
  const nearer = sites.filter((site) => tripTo(site) < tripTo(last));
  if (!nearer.every(({ servers }) => servers.every((id) => !voters.includes(id) || hasCopy(id) || isLost(id))))
    return null;
  const majority = Math.floor(voters.length / 2) + 1;
  const votersIn = (some: typeof sites) => some.flatMap(({ servers }) => servers).filter((id) => voters.includes(id));
  const gone = nearer.filter((site) => site.servers.every((id) => isLost(id) && !hasCopy(id)) && votersIn([site])[0]);
  // Lost sites delayed the commit only if they would have completed a nearer majority.
  const lost = votersIn(nearer).filter(hasCopy).length + votersIn(gone).length >= majority ? gone : [];
  return {
    home: isolated(home.name),
    last: isolated(last.name),
    majority,
    outside: Math.max(0, majority - home.servers.filter((id) => voters.includes(id) && hasCopy(id)).length),
    isNearest:
      tripTo(
        least(
          sites.filter((site) => site !== home),
          tripTo,
        ) ?? home,
      ) === tripTo(last),
    lost: lost.map(({ name }) => isolated(name)),
    areLostDown: lost.every(({ servers }) => servers.every((id) => cluster.hosts[id - 1].status === 'crashed')),
  };
}

/** Names the site instead of one of its servers, if the same has happened to all of them. */
export function namingSites({ servers, network }: Frame, situation: Situation): Situation {
  const { sites } = network;
  const downWith = (id: ServerId | null) => {
    const site = siteOf(sites, id ?? 0);
    return site?.servers.every((one) => servers[one - 1].status === 'crashed') ? isolated(site.name) : undefined;
  };
  if (sites === undefined) return situation;
  if (situation.type === 'stopped' || situation.type === 'unsaved')
    return { ...situation, site: downWith(situation.server) };
  if (situation.type === 'leaderless') return { ...situation, site: downWith(situation.fallen) };
  const siteOfAll = (ids: readonly ServerId[]) =>
    sites.filter((site) => String(site.servers.toSorted()) === String(ids)).map(({ name }) => isolated(name))[0];
  if (situation.type === 'back' || situation.type === 'away' || situation.type === 'cutOff')
    return { ...situation, site: siteOfAll(situation.servers) };
  if (situation.type === 'leaderCutOff') {
    const side = servers
      .map(({ id }) => id)
      .filter((id) => id === situation.leader || canExchange(network, situation.leader, id));
    return { ...situation, site: siteOfAll(side) };
  }
  if (situation.type !== 'brokenLink') return situation;
  const [one, other] = [siteOf(sites, situation.from), siteOf(sites, situation.to)];
  const isWhole =
    one && other && one !== other && linksBetween(one, other).every(({ from, to }) => isLinkCut(network, from, to));
  return isWhole ? { ...situation, sites: [isolated(one.name), isolated(other.name)] } : situation;
}
