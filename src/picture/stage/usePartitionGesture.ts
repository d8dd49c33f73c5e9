/** Handles drawing a line across the stage. */
import { type PointerEvent, type RefObject, useState } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import { type Box, distance, type Point } from '../primitives/geometry';
import { splitServersByLine } from './partition-walls';
import type { ServerPlaces } from './server-places';

interface CutLine {
  readonly from: Point;
  readonly to: Point;
}

interface CuttingOptions {
  svg: RefObject<SVGSVGElement | null>;
  layout: ServerPlaces;
  /** Those of the walls that stand. A line cuts them further. */
  sides: readonly (readonly ServerId[])[];
  /** The part of the layout that the SVG shows. */
  camera: Box;
  active: boolean;
  onCut?: (groups: ServerId[][]) => void;
}

/** Shorter lines are accidental. */
const MIN_LENGTH_PX = 24;

export function usePartitionGesture({ svg, layout, sides, camera, active, onCut }: CuttingOptions) {
  const [line, setLine] = useState<CutLine | null>(null);

  const pointOf = (event: PointerEvent): Point => {
    const box = svg.current!.getBoundingClientRect();
    const scale = camera.width / Math.max(1, box.width);
    return { x: camera.x + (event.clientX - box.left) * scale, y: camera.y + (event.clientY - box.top) * scale };
  };

  return {
    line,
    onPointerDown: (event: PointerEvent): boolean => {
      if (event.button !== 0 || !active) return false;
      const point = pointOf(event);
      svg.current?.setPointerCapture(event.pointerId);
      setLine({ from: point, to: point });
      return true;
    },
    onPointerMove: (event: PointerEvent): boolean => {
      if (line !== null) setLine({ from: line.from, to: pointOf(event) });
      return line !== null;
    },
    onPointerUp: (): boolean => {
      if (line === null) return false;
      setLine(null);
      const halves = splitServersByLine(layout, line.from, line.to);
      const parts = sides.flatMap((side) => halves.map((half) => half.filter((id) => side.includes(id))));
      if (distance(line.from, line.to) >= MIN_LENGTH_PX) onCut?.(parts.filter(({ length }) => length > 0));
      return true;
    },
    onPointerCancel: () => setLine(null),
  };
}
