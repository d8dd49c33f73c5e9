/** Draws network failures: partitions, and single links that are broken or held. */
import { cross, pairs, range } from 'd3';
import { directedLinkIndex } from '../../../engine/sim/cluster-state';
import { LAYER, type Mark } from '../../marks/mark-types';
import { type Point, pointOnCurve, type QuadraticCurve, sideOfLine } from '../../primitives/geometry';
import { arrowHeadPath, barPath, curvePath } from '../../primitives/svg-paths';
import { sidesAmong } from '../layout/sides';
import type { StageScene } from '../scene/stage-scene';

/** How far along a link's path to draw the mark that shows it's broken or held. */
export const BLOCKED_AT = { broken: 0.5, held: 0.86 };

const SAMPLES = 24;

const stepsOf = (curve: QuadraticCurve) => pairs(range(SAMPLES + 1).map((i) => pointOnCurve(curve, i / SAMPLES)));

const crosses = ([a, b]: readonly Point[], [c, d]: readonly Point[]): boolean =>
  sideOfLine(a, b, c) * sideOfLine(a, b, d) <= 0 && sideOfLine(c, d, a) * sideOfLine(c, d, b) <= 0;

/** How far along a path it first crosses a partition line, from 0 to 1, or null if it crosses none. */
export function shareAtCut(way: QuadraticCurve, cuts: readonly QuadraticCurve[]): number | null {
  const pieces = cuts.flatMap(stepsOf);
  const step = stepsOf(way).findIndex((one) => pieces.some((piece) => crosses(one, piece)));
  return step < 0 ? null : step / SAMPLES;
}

export function networkMarks({ layout, network, cuts, servers, texts, view }: StageScene): Mark[] {
  const line = (key: string, look: 'cut' | 'broken-link' | 'fault', d: string, says?: string): Mark => ({
    type: 'path',
    key,
    says,
    layer: LAYER.ways,
    look,
    d,
    x: 0,
    y: 0,
    opacity: 1,
  });
  const ids = servers.map(({ id }) => id);
  const sides = sidesAmong(ids, network);
  const linked = servers.flatMap(({ id, status }) => (view.hidesIdleLinks && status === 'crashed' ? [] : id));
  const links = cross(linked, linked).flatMap(([from, to]): Mark[] => {
    const [isBroken, isHeld] = [network.cuts, network.holds].map(
      (flags) => from !== to && flags[directedLinkIndex(from, to)],
    );
    const isMutual = isBroken && network.cuts[directedLinkIndex(to, from)];
    // A link that is broken both ways has one mark.
    if (!(isHeld || isBroken) || (isMutual && from > to && !isHeld)) return [];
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
  return [
    ...cuts.map((cut, i) => line(`cut ${i} of ${sides.join('|')}`, 'cut', curvePath(cut), texts.partition(sides))),
    ...links,
  ];
}
