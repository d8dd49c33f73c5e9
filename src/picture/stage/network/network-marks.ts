/** Draws the network: its sites, partitions, and single links that are broken, held, slow, or lossy. */

import { cross, pairs, range } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { isLinkCut, roundTripBetween, siteOf } from '../../../engine/sim';
import { directedLinkIndex } from '../../../engine/sim/cluster-state';
import { wholeLinkHolds } from '../../../engine/trace/late-messages';
import { textMark } from '../../marks/label';
import { boxOfMark } from '../../marks/mark-box';
import { LAYER, type Mark, type PathMark, pathMark } from '../../marks/mark-types';
import { boxesOverlap, type Point, pointOnCurve, type QuadraticCurve, sideOfLine } from '../../primitives/geometry';
import { arrowHeadPath, barPath, curvePath } from '../../primitives/svg-paths';
import { sidesAmong } from '../layout/sides';
import { nearestPair } from '../layout/site-layout';
import type { StageScene } from '../scene/stage-scene';
import { siteMarks } from './site-marks';

/** How far along a link's path to draw the mark that shows it's broken or held. */
export const BLOCKED_AT = { broken: 0.5, held: 0.86 };

const SAMPLES = 24;
const LABEL_FONT = 14;

const stepsOf = (curve: QuadraticCurve) => pairs(range(SAMPLES + 1).map((i) => pointOnCurve(curve, i / SAMPLES)));

const crosses = ([a, b]: readonly Point[], [c, d]: readonly Point[]): boolean =>
  sideOfLine(a, b, c) * sideOfLine(a, b, d) <= 0 && sideOfLine(c, d, a) * sideOfLine(c, d, b) <= 0;

/** How far along a path it first crosses a partition line, from 0 to 1, or null if it crosses none. */
export function shareAtCut(way: QuadraticCurve, cuts: readonly QuadraticCurve[]): number | null {
  const pieces = cuts.flatMap(stepsOf);
  const step = stepsOf(way).findIndex((one) => pieces.some((piece) => crosses(one, piece)));
  return step < 0 ? null : step / SAMPLES;
}

/** A point beside a path, on the side toward which it bends, unless that's left of `minX`. */
function labelPointOf(way: QuadraticCurve, share: number, minX: number): Point {
  const { a, b } = way;
  const { x, y } = pointOnCurve(way, share);
  const [across, down] = [a.y - b.y, b.x - a.x];
  const side = Math.sign((x - a.x) * across + (y - a.y) * down) || 1;
  const scale = (side * LABEL_FONT) / Math.hypot(across, down);
  const toward = x + 1.5 * scale * across < minX ? -scale : scale;
  return { x: x + 1.5 * toward * across, y: y + toward * down };
}

/** Whether all the links between two sites are in the same state, and a shorter one than this stands for them. */
function isImplied(scene: StageScene, from: ServerId, to: ServerId, stateOf: (from: number, to: number) => unknown) {
  const [here, there] = [from, to].map((id) =>
    siteOf(scene.network.sites, id)?.servers.filter((one) => scene.isSeated(one)),
  );
  if (!here || !there || here.includes(to) || scene.options.isSpoken) return false;
  const states = new Set(cross(here, there, (a, b) => `${stateOf(a, b)} ${stateOf(b, a)}`));
  return states.size === 1 && `${nearestPair(scene.layout, here, there)}` !== `${from},${to}`;
}

export function networkMarks(scene: StageScene): Mark[] {
  const { layout, network, cuts, servers, subject, texts, view, viewBox } = scene;
  const { sites } = scene.network;
  const ground = sites ? siteMarks(scene) : [];
  const labels = ground.flatMap((mark) => boxOfMark(mark) ?? []);
  const line = (key: string, look: PathMark['look'], d: string, says?: string) => pathMark(key, look, d, { says });
  const ids = servers.map(({ id }) => id);
  const sides = sidesAmong(ids, network);
  const linked = servers.flatMap(({ id, status }) => (scene.look.hidesIdleLinks && status === 'crashed' ? [] : id));
  const waiting = scene.history.journeys.flatMap(({ flight, waits }) => (waits === 'link' ? flight : []));
  const holds = wholeLinkHolds(scene.trace.run, scene.time, network.holds, waiting);
  const blocksOf = (from: number, to: number) =>
    [network.cuts, holds].map((flags) => from !== to && flags[directedLinkIndex(from, to)]);
  const links = cross(linked, linked).flatMap(([from, to]): Mark[] => {
    const [isBroken, isHeld] = blocksOf(from, to);
    const isMutual = isBroken && network.cuts[directedLinkIndex(to, from)];
    // A link that is broken both ways has one mark.
    if (!(isHeld || isBroken) || (isMutual && from > to && !isHeld) || isImplied(scene, from, to, blocksOf)) return [];
    const way = layout.wayBetween(from, to);
    const heads = [way, ...(isMutual ? [{ ...way, a: way.b, b: way.a }] : [])].map((one) => arrowHeadPath(one));
    const bars = isBroken ? [BLOCKED_AT.broken] : [BLOCKED_AT.held + 0.02, BLOCKED_AT.held + 0.06];
    return [
      line(
        `link ${from} ${to}`,
        'broken-link',
        curvePath(way),
        texts.link(isMutual ? 'both' : isBroken ? 'one' : 'held', from, to),
      ),
      line(
        `link ${from} ${to} bar`,
        'fault',
        [...heads, ...bars.map((at) => barPath(way, at, layout.sizes.sign * 1.2))].join(''),
      ),
    ];
  });
  const faultOf = (from: number, to: number) => {
    const own = network.links[directedLinkIndex(from, to)];
    if (own === undefined || isLinkCut(network, from, to)) return null;
    // Distance isn't a fault, so a link between sites is slow only if it's slower than their round trip allows.
    const [here, there] = [siteOf(sites, from), siteOf(sites, to)];
    const usual =
      here && there && here !== there ? roundTripBetween(network, here, there).max : network.quality.latency.max;
    return own.latency.max > usual ? 'slow' : own.loss > network.quality.loss ? 'lossy' : null;
  };
  const poorLinks = (scene.look.showsSettings || subject.catchUp ? cross(ids, ids) : []).flatMap(
    ([from, to]): Mark[] => {
      const fault = faultOf(from, to);
      const isMutual = fault === faultOf(to, from);
      if (fault === null || (isMutual && from > to) || isImplied(scene, from, to, faultOf)) return [];
      // In rows, the upward path is the one that misses the servers' labels.
      const way = isMutual && view.arrangement === 'rows' ? layout.wayBetween(to, from) : layout.wayBetween(from, to);
      const key = `link ${from} ${to} ${fault}`;
      const text = texts.poorLink[fault];
      const { x, y } = labelPointOf(way, 0.5, viewBox.x + 1.5 * LABEL_FONT);
      const label = textMark({ key: `${key} label`, text, look: 'fault' }, x, y, LABEL_FONT);
      const box = boxOfMark(label)!;
      // Where links cross, only the first gets a label.
      const isClear = !labels.some((other) => boxesOverlap(box, other));
      if (isClear) labels.push(box);
      return [
        line(key, 'broken-link', curvePath(way), texts.link(fault, from, to)),
        ...(isMutual ? [] : [line(`${key} head`, 'fault', arrowHeadPath(way))]),
        ...(isClear ? [{ ...label, layer: LAYER.ways }] : []),
      ];
    },
  );
  return [
    ...ground,
    ...poorLinks,
    ...cuts.map((cut, i) =>
      line(`cut ${i} of ${sides.join('|')}`, 'cut', curvePath(cut), texts.verdicts.spoken.partition(sides)),
    ),
    ...links,
  ];
}
