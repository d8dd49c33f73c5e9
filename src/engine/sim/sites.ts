/** Sites, such as data centers, and how long each link takes. */
import type { ServerId } from '../cluster-model';
import { DIRECTED_LINK_INDEX_STRIDE, directedLinkIndex, type NetworkState } from './cluster-state';
import type { AnyRun } from './protocol-interface';
import {
  type DurationRange,
  type LinkQuality,
  MILLISECOND,
  type Microseconds,
  type RoundTrip,
  type Site,
  type Timing,
} from './run';

/** The round trip within a site. Clients count as being in the site of the server that they ask. */
export const LOCAL_ROUND_TRIP: Microseconds = MILLISECOND;

type Links = Pick<NetworkState, 'links' | 'quality' | 'sites' | 'roundTrips'>;

export const siteOf = (sites: readonly Site[] | undefined, id: ServerId): Site | undefined =>
  sites?.find(({ servers }) => servers.includes(id));

export const withServer = (sites: readonly Site[], at: number | undefined, id: ServerId): readonly Site[] =>
  sites.map((site, i) => (i === at ? { ...site, servers: [...site.servers, id] } : site));

/** The sites with every server that the run ever adds. For the sites at a given time, see `network.sites`. */
export const sitesAtEnd = ({ config, actions }: AnyRun): readonly Site[] | undefined =>
  config.sites &&
  actions
    .flatMap(({ action }) => (action.type === 'addServer' ? action : []))
    .reduce((sites, { site }, i) => withServer(sites, site, config.servers + i + 1), config.sites);

/**
 * Puts a new server in a site. It gets whatever all of the site's servers have in common: their side of a partition,
 * and the cuts and settings of their links to other sites.
 */
export function joinSite(network: NetworkState, at: number, id: ServerId): void {
  const { sites = [], groups } = network;
  const { servers } = sites[at];
  const shared = <T>(of: (server: ServerId) => T): T | undefined =>
    new Set(servers.map((server) => JSON.stringify(of(server)))).size === 1 ? of(servers[0]) : undefined;
  network.sites = withServer(sites, at, id);
  network.groups = groups.with(id - 1, shared((server) => groups[server - 1]) ?? groups[id - 1]);
  for (const other of sites.flatMap((site, i) => (i === at ? [] : site.servers))) {
    for (const link of [
      (one: ServerId) => directedLinkIndex(one, other),
      (one: ServerId) => directedLinkIndex(other, one),
    ]) {
      network.cuts = network.cuts.with(link(id), shared((server) => network.cuts[link(server)]) ?? false);
      const quality = shared((server) => network.links[link(server)]);
      if (quality) network.links = { ...network.links, [link(id)]: quality };
    }
  }
}

/** The latency of each direction of a round trip. */
export const halfOf = ({ min, max }: DurationRange): DurationRange => ({
  min: Math.round(min / 2),
  max: Math.round(max / 2),
});

export const exactly = (time: Microseconds): DurationRange => ({ min: time, max: time });

export const meanOf = ({ min, max }: DurationRange): Microseconds => (min + max) / 2;

/** Every pair of different sites, by their positions in the list. */
export const pairsOf = (sites: readonly unknown[] = []): Omit<RoundTrip, 'time'>[] =>
  sites.flatMap((_, one) => sites.flatMap((_, other) => (one < other ? { one, other } : [])));

export const linksFrom = <Server>(senders: readonly Server[], receivers: readonly Server[]) =>
  senders.flatMap((from) => receivers.flatMap((to) => (from === to ? [] : [{ from, to }])));

/** The links between two sites, or within one, in both directions. */
export const linksBetween = (one: Site, other: Site): { from: ServerId; to: ServerId }[] =>
  linksFrom(one.servers, other.servers).concat(one === other ? [] : linksFrom(other.servers, one.servers));

/** The links that have settings of their own. */
export const linksWithOwnQuality = ({ links }: Links): { from: ServerId; to: ServerId; quality: LinkQuality }[] =>
  Object.entries(links).map(([at, quality]) => ({
    from: Math.floor(Number(at) / DIRECTED_LINK_INDEX_STRIDE),
    to: Number(at) % DIRECTED_LINK_INDEX_STRIDE,
    quality,
  }));

function connects(sites: readonly Site[], { one, other }: RoundTrip, from: ServerId, to: ServerId): boolean {
  const [here, there] = [sites[one].servers, sites[other].servers];
  return (here.includes(from) && there.includes(to)) || (there.includes(from) && here.includes(to));
}

/** A link's own settings, or else the network's, with the latency of the round trip between its sites. */
export function qualityOfLink({ links, quality, sites, roundTrips }: Links, from: ServerId, to: ServerId): LinkQuality {
  const own = links[directedLinkIndex(from, to)];
  if (own !== undefined || sites === undefined) return own ?? quality;
  const trip = roundTrips?.find((one) => connects(sites, one, from, to));
  return trip === undefined ? quality : { ...quality, latency: halfOf(trip.time) };
}

/** The network with a new round trip, which also overrides the latency of any link between those two sites. */
export function withRoundTrip(network: Links, { one, other, time }: RoundTrip): Pick<Links, 'links' | 'roundTrips'> {
  const { sites = [], roundTrips = [] } = network;
  const trip = { one: Math.min(one, other), other: Math.max(one, other), time };
  const links = { ...network.links };
  for (const { from, to, quality } of linksWithOwnQuality(network))
    if (connects(sites, trip, from, to)) links[directedLinkIndex(from, to)] = { ...quality, latency: halfOf(time) };
  return { links, roundTrips: [...roundTrips.filter((old) => old.one !== trip.one || old.other !== trip.other), trip] };
}

/** The round trip between two sites, or within one. If their links differ, it's that of the fastest pair of servers. */
export function roundTripBetween(network: Links, one: Site, other: Site): DurationRange {
  const trips = linksBetween(one, other).map(({ from, to }) => {
    const [there, back] = [qualityOfLink(network, from, to).latency, qualityOfLink(network, to, from).latency];
    return { min: there.min + back.min, max: there.max + back.max };
  });
  const { min, max } = network.quality.latency;
  return trips.sort((a, b) => a.max - b.max)[0] ?? { min: 2 * min, max: 2 * max };
}

/**
 * How long a message takes to cross the cluster, which with sites is the latency between the two that are farthest
 * apart. Use it to judge how long an election or a commit may take.
 */
export function latencyAcross(network: Links): DurationRange {
  const { sites = [], quality } = network;
  const between = pairsOf(sites).map(({ one, other }) => halfOf(roundTripBetween(network, sites[one], sites[other])));
  const within = sites.length > 1 && sites.every(({ servers }) => servers.length === 1) ? [] : [quality.latency];
  return [...between, ...within].reduce((slowest, latency) => (latency.max > slowest.max ? latency : slowest));
}

type Timeouts = Pick<Timing, 'electionMin' | 'electionMax'>;

/** A timeout that's short but not rare. In a very wide range, hardly any server draws the minimum. */
export const shortTimeoutOf = ({ electionMin, electionMax }: Timeouts) => Math.max(electionMin, electionMax / 4);

/** Whether an average round trip takes longer than a short timeout. */
export const isSlow = (
  { timing, network }: { readonly timing: Timeouts; readonly network: Links },
  { min, max } = latencyAcross(network),
): boolean => min + max >= shortTimeoutOf(timing);

/** The groups of a partition after a site is cut off from all other servers. The site's own servers stay connected. */
export function groupsWithSiteApart(groups: readonly number[], site: readonly ServerId[]): ServerId[][] {
  return [...groupsWithout(groups, site), [...site]];
}

/** The groups of a partition after these servers leave theirs and join the servers that aren't in any. */
export function groupsWithout(groups: readonly number[], servers: readonly ServerId[]): ServerId[][] {
  const sides = [...new Set(groups)].filter((group) => group > 0);
  return sides
    .map((side) => groups.flatMap((group, i) => (group === side && !servers.includes(i + 1) ? i + 1 : [])))
    .filter(({ length }) => length > 0);
}
