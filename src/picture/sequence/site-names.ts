/** Names a site instead of its servers, wherever the same goes for all of them. */

import { siteOf } from '../../engine/sim';
import { isolated } from '../../ui/text-direction';
import type { Connectivity, SequenceWording } from './sequence-types';

export function nameAmong(ids: readonly number[], id: number, { traffic }: Connectivity, { nameOf }: SequenceWording) {
  const site = siteOf(traffic.sites, id);
  return site?.servers.every((one) => ids.includes(one)) ? isolated(site.name) : nameOf(id);
}

/** The two directions of a link are named once. */
export function namesOfLinks(links: Connectivity['cuts'], { traffic }: Connectivity, { nameOf }: SequenceWording) {
  const named = links.map((ends) => {
    const [one, other] = ends.map((id) => siteOf(traffic.sites, id));
    const isWhole = one && other?.servers.every((to) => one.servers.every((from) => hasLink(links, from, to)));
    return isWhole && other ? ([one.name, other.name] as const) : ([nameOf(ends[0]), nameOf(ends[1])] as const);
  });
  return named
    .filter(([from, to], i) => named.findIndex((ends) => ends.includes(from) && ends.includes(to)) === i)
    .map(([from, to]) => [from, to, hasLink(named, to, from)] as const);
}

export const hasLink = <T>(links: readonly (readonly [T, T])[], from: T, to: T) =>
  links.some(([a, b]) => a === from && b === to);
