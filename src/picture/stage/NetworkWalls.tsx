import { memo } from 'react';
import { degreesOnCurve, interpolatePoint, type Point, pointOnCurve, subCurve } from '../primitives/geometry';
import { polylinePath } from '../primitives/polyline';
import { crossPath, curvePath, directionArrowsPath, formatSvgPoint } from '../primitives/svg-paths';
import {
  type BlockedLinkMark,
  isolationWallRadius,
  type PartitionWallSegment as RailShape,
  type PartitionWallGeometry as WallsShape,
} from './partition-walls';
import { IsolationRing } from './ServerParts';
import type { ServerPlaces } from './server-places';

/** The walls of partitions, cut links, and the gates of held links. */
export const NetworkWalls = memo(function Walls({ walls, layout }: { walls: WallsShape; layout: ServerPlaces }) {
  return (
    <g className="walls">
      {walls.closed.map((way) => (
        <ClosedWall key={wayPath(way)} way={way} radius={isolationWallRadius(layout)} />
      ))}
      {walls.isolated.map((id) => (
        <g key={id} transform={`translate(${formatSvgPoint(layout.places[id - 1])})`}>
          <IsolationRing r={layout.r} />
        </g>
      ))}
      {walls.rails.length > 0 && <PartitionWall d={railsPath(walls.rails)} />}
      {walls.cuts.map((cut) => (
        <CutLinkMark key={`${cut.from} ${cut.to}`} mark={cut} />
      ))}
      {walls.holds.map((hold) => (
        <HeldLinkGate key={`${hold.from} ${hold.to}`} mark={hold} />
      ))}
    </g>
  );
});

/** One path, so that they join without seams. */
const railsPath = (rails: readonly RailShape[]): string =>
  rails
    .map(({ from, to }, i) => `${from === rails[i - 1]?.to ? '' : `M${formatSvgPoint(from)}`}L${formatSvgPoint(to)}`)
    .join('');

/** Two red rails with cross ticks along a path. */
export function PartitionWall({ d }: { d: string }) {
  return (
    <>
      <path className="rail-halo" d={d} />
      <path className="rail-edge" d={d} />
      <path className="rail-tint" d={d} />
      <path className="rail-ticks" d={d} />
    </>
  );
}

const wayPath = (way: readonly Point[]): string => polylinePath(way.map(({ x, y }) => [x, y]));

/** A closed wall around servers that are not neighbours: the outline of a thick path through them. */
function ClosedWall({ way, radius }: { way: readonly Point[]; radius: number }) {
  const d = wayPath(way);
  const layers: [string, number][] = [
    ['var(--fault)', 2 * radius + 9],
    ['var(--fault-tint)', 2 * radius + 5.5],
    ['var(--fault)', 2 * radius - 0.5],
    ['var(--surface)', 2 * radius - 4],
  ];
  return layers.map(([stroke, width]) => (
    <path
      key={width}
      className="closed-wall"
      d={d}
      style={{ stroke, strokeWidth: width, fill: 'none', strokeLinejoin: 'round' }}
    />
  ));
}

/** A cross on the line between two servers. Arrows point the ways that are cut. */
export function CutLinkMark({ mark: { curve, at, isMutual } }: { mark: BlockedLinkMark }) {
  const ways = isMutual ? [curve, subCurve(curve, 1, 0)] : [curve];
  return (
    <g className="cut-link">
      <path className="cut-way" d={curvePath(curve)} />
      <path className="cut-tip" d={ways.map((way) => directionArrowsPath(way, [1], 8)).join('')} />
      <g transform={`translate(${formatSvgPoint(pointOnCurve(curve, at))})`}>
        <circle className="gate" r={9} />
        <path className="cut-tip" d={crossPath(3.6)} />
      </g>
    </g>
  );
}

/** The gate at the end of a held link, where messages queue. */
export function HeldLinkGate({ mark: { curve, at } }: { mark: BlockedLinkMark }) {
  return (
    <g>
      <path className="cut-way" d={curvePath(subCurve(curve, 0, at - 0.02))} />
      <g transform={acrossAt(curve, at)}>
        <path className="gate" d="M-5 -13H4V13H-5V8.5H-0.5V-8.5H-5Z" />
      </g>
    </g>
  );
}

function acrossAt(curve: BlockedLinkMark['curve'], at: number): string {
  return `translate(${formatSvgPoint(pointOnCurve(curve, at))}) rotate(${degreesOnCurve(curve, at)})`;
}

/** The line being drawn, dashed because it is provisional. */
export function PartitionDragPreview({ from, to }: { from: Point; to: Point }) {
  const middle = interpolatePoint(from, to);
  return (
    <g>
      <path className="cut-preview" d={`M${formatSvgPoint(from)}L${formatSvgPoint(middle)}L${formatSvgPoint(to)}`} />
    </g>
  );
}
