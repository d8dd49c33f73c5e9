import { type AnyCluster, type AnyRun, directedLinkIndex } from '../../engine/sim';
import { wholeLinkHolds } from '../../engine/trace/late-messages';
import type { Connectivity, SequenceNote, SequenceWording } from './sequence-types';
import { trafficChanges } from './setting-changes';
import { hasLink, nameAmong, namesOfLinks } from './site-names';

export function connectivityOf(run: AnyRun, { hosts, network, held, time }: AnyCluster): Connectivity {
  const { groups, isolated, cuts, quality, links, sites, roundTrips } = network;
  const holds = wholeLinkHolds(run, time, network.holds, held);
  const ids = hosts.map(({ id }) => id);
  const sides = ids.map((id) => (isolated[id - 1] ? `only ${id}` : groups[id - 1]));
  return {
    sides: sides.map((side) => sides.indexOf(side) + 1),
    cuts: ids.flatMap((from) => ids.filter((to) => cuts[directedLinkIndex(from, to)]).map((to) => [from, to] as const)),
    traffic: { quality, links, holds, sites, roundTrips },
  };
}

export const onlyReconnects = (before: Connectivity, after: Connectivity): boolean =>
  before.sides.every((side, i) => after.sides[i] === after.sides[side - 1]) &&
  after.cuts.every(([from, to]) => hasLink(before.cuts, from, to));

/** Describes a change to the network, or returns null if there's none. */
export function connectivityNote(
  before: Connectivity,
  after: Connectivity,
  wording: SequenceWording,
): SequenceNote | null {
  const { texts } = wording;
  const parts: { readonly text: string; readonly spoken?: string }[] = [];
  const groups = [...new Set(after.sides)]
    .map((side) => after.sides.flatMap((one, i) => (one === side ? i + 1 : [])))
    .map((ids) => [...new Set(ids.map((id) => nameAmong(ids, id, after, wording)))]);
  const isRegrouped = after.sides.some((side, i) => side !== (before.sides[i] ?? 1));
  const isSplit = groups.length > 1;
  if (isRegrouped && isSplit) {
    // A site's name can have spaces in it.
    const sides = groups.map((names) => (after.traffic.sites ? texts.parts(names) : names.join(' ')));
    parts.push({
      text: texts.labeled(texts.band.partition, sides.join(' | ')),
      spoken: texts.spoken.partition(groups),
    });
  } else if (isRegrouped) parts.push({ text: texts.band.partitionEnds });
  const addLinks = (change: 'cut' | 'repaired', one: Connectivity, other: Connectivity) => {
    const changed = one.cuts.filter(([from, to]) => !hasLink(other.cuts, from, to));
    const links = namesOfLinks(changed, one, wording);
    if (links.length === 0) return false;
    const signs = links.map(([from, to, isBothWays]) => `${from}${isBothWays ? '–' : '→'}${to}`);
    const words = links.map((link) => texts.traffic.link(...link));
    parts.push({ text: texts.labeled(texts.band[change], texts.parts(signs)), spoken: texts.spoken[change](words) });
    return true;
  };
  const isFault = addLinks('cut', after, before) || (isRegrouped && isSplit);
  addLinks('repaired', before, after);
  if (parts.length > 0 && !isSplit && after.cuts.length === 0)
    parts.splice(0, parts.length, { text: texts.band.heals });
  parts.push(...trafficChanges(before, after, wording).map((text) => ({ text })));
  if (parts.length === 0) return null;
  return {
    kind: isFault ? 'fault' : 'plain',
    text: texts.sentences(parts.map(({ text }) => text)),
    spoken: texts.sentences(parts.map(({ text, spoken = text }) => spoken)),
  };
}

/** Describes a network from scratch. Its usual delay goes without saying. */
export function networkNote(links: Connectivity, wording: SequenceWording): SequenceNote | null {
  const quality = { ...links.traffic.quality, loss: 0, duplication: 0 };
  return connectivityNote(
    { sides: [], cuts: [], traffic: { ...links.traffic, quality, links: {}, holds: [] } },
    links,
    wording,
  );
}

/** The position, between two columns, of the partition that stops a message. Null if none separates its servers. */
export function partitionBetween({ sides }: Pick<Connectivity, 'sides'>, from: number, to: number): number | null {
  if (sides[from - 1] === sides[to - 1]) return null;
  const way = Math.sign(to - from);
  let last = to;
  while (sides[last - 1] !== sides[from - 1]) last -= way;
  return last + way / 2;
}

/** The servers to shade, so that a side reads as one even if its columns aren't next to each other. */
export function outsideLargestSide(sides: Connectivity['sides']): number[] {
  const size = (side: number) => sides.filter((other) => other === side).length;
  const largest = sides.reduce((a, b) => (size(b) > size(a) ? b : a));
  return sides.flatMap((side, i) => (side === largest ? [] : i + 1));
}
