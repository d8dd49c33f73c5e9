/** Where sites' names and round trips go. */
import { cross, least, max } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { pairsOf } from '../../../engine/sim';
import { clamp } from '../../../engine/utils';
import { breakLines } from '../../marks/fit-text';
import { crownHeight, type Sizes } from '../../marks/sizes';
import { boxAround, boxesOverlap, distance, estimateTextWidth, interpolatePoint } from '../../primitives/geometry';
import type { LayoutNeeds, StageLayout } from './stage-layout';

/** The round trips of four sites would cross each other in a ring. */
const MAX_SITES_WITH_LINES = 3;

/** The room for the arrow of a site's menu, and how much wider its bold name is than other text. */
const ARROW = 12;
const BOLD = 1.08;

export const widthOfName = (name: string, font: number): number => estimateTextWidth(name, font) * BOLD + ARROW;

/** The width reserved for a name. Even the narrowest stage has room for “Stockholm.” */
export const roomForName = (name: string, width: number, { site }: Sizes): number =>
  Math.min(widthOfName(name, site) + 1, Math.max(76, width * 0.22));

/** The largest font in which a name fits on one line, unless that's smaller than a note's. */
export const fontOfName = (name: string, width: number, { note, site }: Sizes): number =>
  clamp(Math.floor((width - ARROW) / BOLD / estimateTextWidth(name, 1)), note, site);

/** Wraps a name. One that's too long loses its middle, since the names of regions often differ only at the end. */
export function linesOfName(name: string, width: number, font: number, most: number): string[] {
  const letters = name.match(/.\p{M}*/gu) ?? [];
  for (let text = name; ; text = letters.toSpliced(-3, 0, '…').join('')) {
    const lines = breakLines(text, (width - ARROW) / BOLD, font);
    if (letters.length < 5 || (lines.length <= most && lines.every((line) => widthOfName(line, font) <= width)))
      return lines;
    letters.splice(-4, 1);
  }
}

/** The two servers that stand for a pair of sites. It's the same two in both directions. */
export const nearestPair = ({ seats }: StageLayout, one: readonly ServerId[], other: readonly ServerId[]) =>
  least(cross(one, other), ([a, b]) => Math.round(distance(seats[a - 1], seats[b - 1])) + (a + b) / 100) as ServerId[];

/** Whether every round trip fits between its two sites. */
function hasRoomForTrips(layout: StageLayout, { sites = [] }: LayoutNeeds): boolean {
  const { seats, sizes, r } = layout;
  if (sites.length > (layout.arrangement === 'ring' ? MAX_SITES_WITH_LINES : 0)) return false;
  const crown = crownHeight(r);
  return pairsOf(sites).every(({ one, other }) => {
    const [a, b] = nearestPair(layout, sites[one].servers, sites[other].servers).map((id) => seats[id - 1]);
    const box = boxAround(interpolatePoint(a, b), sites[one].trip * sizes.note, sizes.note);
    return seats.every(
      ({ x, y }) =>
        Math.hypot(x - clamp(x, box.x, box.x + box.width), y - clamp(y, box.y, box.y + box.height)) > r + 4 &&
        !boxesOverlap(box, boxAround({ x, y: y - r }, 1.4 * crown, 2 * crown)),
    );
  });
}

/** Round trips that don't fit between the sites are listed below the picture, which has room for any one site's. */
export function layoutWithTrips(needs: LayoutNeeds, layOut: (needs: LayoutNeeds) => StageLayout): StageLayout {
  const layout = layOut(needs);
  if (hasRoomForTrips(layout, needs)) return layout;
  const tripLines = max(needs.sites ?? [], ({ trips }) => linesOfTrips(trips, layout).length);
  return layOut({ ...needs, tripLines });
}

export const linesOfTrips = (text: string, { size, sizes }: StageLayout): string[] =>
  breakLines(text, size.width * 0.92, sizes.note);
