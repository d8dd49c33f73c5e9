/** Partitions and cut links, as the sequence diagram shows them. */
import { type AnyCluster, directedLinkIndex } from '../../engine/sim';
import type { Connectivity, SequenceNote, SequenceWording } from './sequence-types';

export function connectivityOf({ hosts, network: { groups, isolated, cuts } }: AnyCluster): Connectivity {
  const ids = hosts.map(({ id }) => id);
  const sides = ids.map((id) => (isolated[id - 1] ? `only ${id}` : groups[id - 1]));
  return {
    sides: sides.map((side) => sides.indexOf(side) + 1),
    cuts: ids.flatMap((from) => ids.filter((to) => cuts[directedLinkIndex(from, to)]).map((to) => [from, to] as const)),
  };
}

const includes = (cuts: Connectivity['cuts'], from: number, to: number) =>
  cuts.some(([a, b]) => a === from && b === to);

export const onlyReconnects = (before: Connectivity, after: Connectivity): boolean =>
  before.sides.every((side, i) => after.sides[i] === after.sides[side - 1]) &&
  after.cuts.every(([from, to]) => includes(before.cuts, from, to));

/** Describes a change to the network, or returns null if there's none. */
export function connectivityNote(
  before: Connectivity,
  after: Connectivity,
  { texts, nameOf }: SequenceWording,
): SequenceNote | null {
  const linksOnlyIn = (one: Connectivity, other: Connectivity) =>
    one.cuts
      .filter(([from, to]) => !includes(other.cuts, from, to))
      .flatMap(([from, to], _, all) => {
        if (!includes(all, to, from)) return `${nameOf(from)}→${nameOf(to)}`;
        return from < to ? `${nameOf(from)}–${nameOf(to)}` : [];
      });
  const [cut, repaired] = [linksOnlyIn(after, before), linksOnlyIn(before, after)];
  const groups = [...new Set(after.sides)].map((side) =>
    after.sides.flatMap((one, i) => (one === side ? nameOf(i + 1) : [])).join(' '),
  );
  const isRegrouped = after.sides.some((side, i) => side !== (before.sides[i] ?? 1));
  const isSplit = groups.length > 1;
  const parts: string[] = [];
  if (isRegrouped)
    parts.push(isSplit ? texts.labeled(texts.band.partition, groups.join(' | ')) : texts.band.partitionEnds);
  if (cut.length > 0) parts.push(texts.labeled(texts.band.cut, texts.parts(cut)));
  if (repaired.length > 0) parts.push(texts.labeled(texts.band.repaired, texts.parts(repaired)));
  if (parts.length === 0) return null;
  if (!isSplit && after.cuts.length === 0) return { kind: 'plain', text: texts.band.heals };
  return { kind: cut.length > 0 || (isRegrouped && isSplit) ? 'fault' : 'plain', text: texts.sentences(parts) };
}

/** The position, between two columns, of the partition that stops a message. Null if none separates its servers. */
export function partitionBetween({ sides }: Connectivity, from: number, to: number): number | null {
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
