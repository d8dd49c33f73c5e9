/** Draws sites: a quiet shape behind each one's servers, its name, and the round trips between them. */
import { cross, least, pairs, range } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { roundTripBetween, type Site } from '../../../engine/sim';
import { firstThatFits } from '../../marks/fit-text';
import { textMark } from '../../marks/label';
import { boxOfDisc, boxOfLabel } from '../../marks/mark-box';
import { LAYER, type Mark } from '../../marks/mark-types';
import { placeLabel } from '../../marks/place-label';
import {
  type Box,
  boxAround,
  distance,
  estimateTextWidth,
  interpolatePoint,
  type Point,
  pointOnCurve,
  toward,
} from '../../primitives/geometry';
import { formatSvgPoint } from '../../primitives/svg-paths';
import { roomOfClient } from '../layout/stage-layout';
import type { StageScene } from '../scene/stage-scene';

/** How far a site's shape extends beyond its servers, as a share of their radius. */
const MARGIN = 0.24;

/** A stage whose notes are smaller than this has room for only the times. */
const MIN_FONT_FOR_RTT = 14;

/** @param taken the boxes that labels must avoid, to which the sites' labels are added */
export function siteMarks(scene: StageScene, taken: Box[]): Mark[] {
  const all = scene.network.sites ?? [];
  const sites = all.filter(({ servers }) => servers.some((id) => scene.isSeated(id)));
  const draw = scene.layout.arrangement === 'ring' ? aroundRing : aboveRows;
  return [...sites.flatMap((site) => shapesOf(scene, site)), ...(sites.length > 0 ? draw(scene, sites, taken) : [])];
}

/** The site's servers in groups of neighbors. There's just one group, unless a partition has moved them apart. */
function neighborsIn(scene: StageScene, site: Site): ServerId[][] {
  const groups: ServerId[][] = [[]];
  for (const id of scene.layout.seating) {
    if (site.servers.includes(id) && scene.isSeated(id)) groups[groups.length - 1].push(id);
    else groups.push([]);
  }
  return groups.filter(({ length }) => length > 0);
}

function shapesOf(scene: StageScene, site: Site): Mark[] {
  const { seats, r, arrangement } = scene.layout;
  return neighborsIn(scene, site).map((ids) => ({
    type: 'path',
    key: `shape of site ${ids.join(' ')}`,
    look: 'site',
    d: `M${[ids[0], ...ids].map((id) => formatSvgPoint(seats[id - 1])).join('L')}`,
    thickness: 2 * r * (1 + MARGIN / (arrangement === 'ring' ? 1 : 2)),
    layer: LAYER.ground,
    x: 0,
    y: 0,
    opacity: 1,
  }));
}

const tripText = ({ network, texts }: StageScene, one: Site, other: Site): string =>
  texts.sites.roundTrip(roundTripBetween(network, one, other));

function nameMark(scene: StageScene, site: Site, { x, y }: Point, anchor: 'start' | 'middle'): Mark {
  const all = scene.network.sites ?? [];
  const trips = all
    .filter((other) => other !== site)
    .map((other) => [other.name, tripText(scene, site, other)] as const);
  const says = scene.texts.sites.describe(site.name, site.servers, trips);
  return textMark(
    { key: `site ${all.indexOf(site)}`, text: site.name, says, look: 'strong' },
    x,
    y,
    scene.layout.sizes.note,
    anchor,
  );
}

/** The boxes of what's always in a ring, or may appear next to a server. */
export function fixturesOf({ layout, servers, clients, cuts, viewBox }: StageScene): Box[] {
  const { seats, r, sizes, logs } = layout;
  return [
    ...servers.flatMap(({ id }) => {
      const { label, log } = seats[id - 1];
      const left = logs?.table?.names ?? log.x - log.align * (logs?.width ?? 0);
      const row = logs && {
        x: left - 1.5 * sizes.note,
        y: log.y - logs.cellHeight / 2 - sizes.line,
        width: logs.table ? viewBox.width : logs.width + 3 * sizes.note,
        height: logs.cellHeight + 1.5 * sizes.line,
      };
      // A label beside the ring is usually one word, such as “Leader”. One below it can be a long tally.
      const isBelow = label !== null && label.y > seats[id - 1].y + r;
      const word =
        label &&
        boxOfLabel(
          { ...label, lines: isBelow ? label.lines : 1 },
          { ...sizes, label: isBelow ? 2 * sizes.label : 4.2 * sizes.note },
        );
      return [boxOfDisc(seats[id - 1], r), row ?? [], word ?? []].flat();
    }),
    ...cuts.flatMap((cut) => range(0, 1.01, 0.04).map((share) => boxAround(pointOnCurve(cut, share), 6))),
    ...clients.flatMap((_, i) => roomOfClient(layout.clients[i], sizes)),
  ];
}

function aroundRing(scene: StageScene, sites: readonly Site[], taken: Box[]): Mark[] {
  const { layout, viewBox } = scene;
  const { seats, r, sizes } = layout;
  const font = sizes.note;
  const reach = r * (1 + MARGIN);
  const seatsOf = (site: Site) => site.servers.filter((id) => scene.isSeated(id)).map((id) => seats[id - 1]);
  const hub = layout.hub ?? interpolatePoint(seatsOf(sites[0])[0], seatsOf(sites[sites.length - 1])[0]);
  const names = sites.map((site) => {
    const groups = neighborsIn(scene, site).map((ids) => ids.map((id) => seats[id - 1]));
    const gaps = groups.flatMap((group) => pairs(group, (a, b) => interpolatePoint(a, b)));
    const anchors = [...gaps, ...groups.flat()];
    const half = estimateTextWidth(site.name, font) / 2;
    // The name goes on the site's shape if it fits between two servers, and otherwise outside the ring.
    const centers = [0, 0.5, -0.5, 1, -1, 1.5, -1.5, 2, -2, Math.PI].flatMap((turn) =>
      anchors.map((anchor) => {
        const angle = Math.atan2(anchor.y - hub.y, anchor.x - hub.x) + turn;
        const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
        return {
          x: anchor.x + dx * (reach + half + (dx < 0 ? font * 1.3 : 4)),
          y: anchor.y + dy * (reach + font * 0.8),
        };
      }),
    );
    const place = placeLabel({ text: `${site.name} ▾`, font, isNeeded: true }, [...gaps, ...centers], taken, viewBox);
    return nameMark(scene, site, place ?? anchors[0], 'middle');
  });
  const ways = cross(sites, sites)
    .filter(([one, other]) => sites.indexOf(one) < sites.indexOf(other))
    .map(([one, other]) => {
      const [a, b] = least(cross(seatsOf(one), seatsOf(other)), ([from, to]) => Math.round(distance(from, to))) ?? [
        hub,
        hub,
      ];
      return { key: `round trip ${one.servers[0]} ${other.servers[0]}`, text: tripText(scene, one, other), a, b };
    });
  const trips = ways.flatMap(({ key, text: time, a, b }): Mark[] => {
    const text = sizes.note < MIN_FONT_FOR_RTT ? time : scene.texts.sites.labeled(time);
    const length = distance(a, b);
    const [dx, dy] = [(a.y - b.y) / length, (b.x - a.x) / length];
    const outward = Math.sign(dx * (a.x - hub.x) + dy * (a.y - hub.y)) || 1;
    const aside = Math.abs(dx) * (estimateTextWidth(text, font) / 2 + 4) + Math.abs(dy) * font * 0.75;
    const centers = cross([1, -1, 1.8, -1.8], [0.5, 0.38, 0.62, 0.27, 0.73], (side, share) => {
      const { x, y } = interpolatePoint(a, b, share);
      return { x: x + side * outward * dx * aside, y: y + side * outward * dy * aside };
    });
    const place = placeLabel({ text, font }, centers, taken, viewBox);
    // A line without its label would say nothing.
    if (place === null) return [];
    const d =
      length > 2 * reach ? `M${formatSvgPoint(toward(a, b, reach))}L${formatSvgPoint(toward(b, a, reach))}` : '';
    return [
      { type: 'path', key, look: 'distance', d, layer: LAYER.ground, x: 0, y: 0, opacity: 1 },
      textMark({ key: `${key} label`, text, says: '', look: 'quiet' }, place.x, place.y, font),
    ];
  });
  return [...names, ...trips];
}

/** In rows, each site has a heading with its name and its round trips. */
function aboveRows(scene: StageScene, sites: readonly Site[]): Mark[] {
  const { layout, viewBox, texts } = scene;
  const font = layout.sizes.note;
  return sites.flatMap((site) =>
    neighborsIn(scene, site).flatMap(([first], i) => {
      const { heading } = layout.seats[first - 1];
      if (heading === undefined) return [];
      const name = nameMark(scene, site, heading, 'start');
      if (i > 0) return { ...name, key: `more of site ${first}`, says: '' };
      const x = heading.x + estimateTextWidth(site.name, font) * 1.08 + 1.6 * font;
      const tripsTo = (others: readonly Site[]) =>
        texts.sites.roundTrips(others.map((other) => [other.name, tripText(scene, site, other)]));
      // If the heading is too long, each round trip is given only once.
      const wordings = [sites.filter((other) => other !== site), sites.slice(0, sites.indexOf(site))].map(tripsTo);
      const text = firstThatFits(wordings, viewBox.x + viewBox.width - x, font);
      return [
        name,
        textMark({ key: `round trips ${first}`, text, says: '', look: 'quiet' }, x, heading.y, font, 'start'),
      ];
    }),
  );
}
