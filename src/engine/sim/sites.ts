/**
 * Sites, such as data centers. A site is only a name for some servers. The distances between sites are ordinary link
 * latencies, so the simulator knows nothing about them.
 */
import type { ServerId } from '../cluster-model';
import { directedLinkIndex, type NetworkState } from './cluster-state';
import { type DurationRange, type LinkQuality, MILLISECOND, type Microseconds, type Run, type Site } from './run';

/** The round trip within a site. Clients count as being in the site of the server that they ask. */
export const LOCAL_ROUND_TRIP: Microseconds = MILLISECOND;

type Links = Pick<NetworkState, 'links' | 'quality'>;

export const siteOf = (sites: readonly Site[] | undefined, id: ServerId): Site | undefined =>
  sites?.find(({ servers }) => servers.includes(id));

/** The latency of each direction of a round trip. */
export function halfOf(roundTrip: Microseconds): DurationRange {
  const half = Math.round(roundTrip / 2);
  return { min: half, max: half };
}

/** The links between two sites, or within one, in both directions. */
export const linksBetween = (one: Site, other: Site): { from: ServerId; to: ServerId }[] =>
  (one === other
    ? [[one, one]]
    : [
        [one, other],
        [other, one],
      ]
  ).flatMap(([senders, receivers]) =>
    senders.servers.flatMap((from) => receivers.servers.flatMap((to) => (from === to ? [] : { from, to }))),
  );

export const qualityOfLink = ({ links, quality }: Links, from: ServerId, to: ServerId): LinkQuality =>
  links[directedLinkIndex(from, to)] ?? quality;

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
 * A run that starts with its servers in these sites.
 *
 * @param latencyOf the one-way latency between two different sites, by their positions in the list
 */
export function runAcrossSites(
  run: Run,
  sites: readonly Site[],
  latencyOf: (one: number, other: number) => DurationRange,
): Run {
  const links = sites.flatMap((one, i) =>
    sites.flatMap((other, k) =>
      k <= i
        ? []
        : linksBetween(one, other).map((link) => ({
            ...link,
            quality: { ...run.config.network, latency: latencyOf(i, k) },
          })),
    ),
  );
  const actions = links.map((link, i) => ({ at: i + 1, action: { type: 'setLink' as const, ...link } }));
  return { ...run, config: { ...run.config, sites }, actions };
}

/** Whether an action only lays out a run's sites, which isn't something that the reader did. */
export const isSiteSetup = (
  { config }: { readonly config: { readonly sites?: readonly Site[] } },
  { at, action }: { readonly at: Microseconds; readonly action: { readonly type: string } },
): boolean => config.sites !== undefined && action.type === 'setLink' && at < LOCAL_ROUND_TRIP / 2;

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
