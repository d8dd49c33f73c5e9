/** Draws sites: a quiet shape behind each one's servers, its name, and the round trips between them. */
import { greatest } from 'd3';
import { isLinkCut, pairsOf, type Site, siteOf } from '../../../engine/sim';
import { isolated } from '../../../ui/text-direction';
import { textMark } from '../../marks/label';
import { boxMark, LAYER, type Mark, pathMark } from '../../marks/mark-types';
import { distance, estimateTextWidth, interpolatePoint, toward } from '../../primitives/geometry';
import { formatSvgPoint } from '../../primitives/svg-paths';
import { neighborsIn, tripsFrom } from '../layout/layout-needs';
import { linesOfTrips, nearestPair } from '../layout/site-layout';
import type { StageScene } from '../scene/stage-scene';

export function siteMarks(scene: StageScene): Mark[] {
  const { layout, network, texts } = scene;
  const { seats, sizes, arrangement } = layout;
  const all = network.sites ?? [];
  const drawnIn = ({ servers }: Site) => servers.filter((id) => scene.isSeated(id));
  const sites = all.filter((site) => drawnIn(site).length > 0);
  // The shape stops short of the servers' labels.
  const reach = layout.r + Math.min(5, layout.r * 0.15);
  const quiet = (key: string, text: string, x: number, y: number) =>
    textMark({ key, text, says: '', look: 'quiet' }, x, y, sizes.note);
  const marks = sites.flatMap((site) =>
    neighborsIn(layout.seating, drawnIn(site)).flatMap((ids, part): Mark[] => {
      const points = ids.map((id) => seats[id - 1]);
      const heading = points.find((seat) => seat.heading)?.heading;
      if (!heading) return [];
      const { x, y, font, lines } = heading;
      const key = `${'+'.repeat(part)}site ${all.indexOf(site)}`;
      const [first, last] = [points[0], points[points.length - 1]];
      const d = `M${[first, ...points].map(formatSvgPoint).join('L')}`;
      const width = first.x + reach - x + 5;
      const height = Math.max(last.y - first.y + 2 * reach, lines.length * sizes.line);
      // In rows, the shape reaches across the lane to hold the name.
      const shape =
        arrangement === 'ring'
          ? pathMark(`shape of site ${ids}`, 'site', d, { thickness: 2 * reach, layer: LAYER.ground })
          : boxMark(`band ${ids}`, 'site', { x: x - 5 + width / 2, y: (first.y + last.y) / 2, width, height, r: 8 });
      const says = part > 0 ? '' : texts.sites.describe(site.name, site.servers, tripsFrom(scene, site, all));
      // The last line has the site's own key, so the menu's arrow follows it.
      const name = lines.map((text, i) => {
        const words = i < lines.length - 1 ? { key: `line ${i} of ${key}`, says: '' } : { key, says };
        return textMark({ ...words, text, look: 'strong' }, x, y + i * sizes.line, font, 'start');
      });
      return [shape, ...name];
    }),
  );
  if (layout.trips) {
    const { x, y, lines: room } = layout.trips;
    const site = siteOf(sites, serverOfInterest(scene)) ?? sites[0];
    const list = (one: Site, others: readonly Site[]) =>
      texts.sites.roundTrips(isolated(one.name), tripsFrom(scene, one, others));
    const each = sites.slice(0, -1).map((one, i) => list(one, sites.slice(i)));
    const every = linesOfTrips(each.join(' · '), layout);
    const lines = every.length <= room ? every : linesOfTrips(list(site, sites), layout);
    return [...marks, ...lines.map((text, i) => quiet(`round trips ${i}`, text, x, y + i * sizes.line))];
  }
  const lines = pairsOf(sites).flatMap(({ one, other }): Mark[] => {
    const [from, to] = nearestPair(layout, drawnIn(sites[one]), drawnIn(sites[other]));
    // There's no round trip across a cut, whose mark takes this place.
    if (isLinkCut(network, from, to) || isLinkCut(network, to, from)) return [];
    const [a, b] = [seats[from - 1], seats[to - 1]];
    const [middle, length] = [interpolatePoint(a, b), distance(a, b)];
    const text = texts.sites.labeled(tripsFrom(scene, sites[one], [sites[other]])[0][1]);
    // The label interrupts its own line, so it can't be taken for another's.
    const across = (estimateTextWidth(text, sizes.note) / 2 + 6) / Math.abs(a.x - b.x);
    const gap = length * Math.min(across, (0.8 * sizes.note) / Math.abs(a.y - b.y));
    const d = (gap + reach < length / 2 ? [a, b] : [])
      .map((end) => `M${formatSvgPoint(toward(end, middle, reach))}L${formatSvgPoint(toward(middle, end, gap))}`)
      .join('');
    const key = `round trip ${one} ${other}`;
    return [pathMark(key, 'distance', d, { layer: LAYER.ground }), quiet(`${key} label`, text, middle.x, middle.y)];
  });
  return [...marks, ...lines];
}

/** The selected server, or else the latest leader. */
export const serverOfInterest = ({ options: { selection }, frame }: StageScene): number =>
  selection?.type === 'server'
    ? selection.id
    : (greatest(frame.servers, ({ role, term }) => (role === 'leader' ? term : 0))?.id ?? 1);
