/** Handles drawing on the stage: a line between servers, or a loop around some. */
import { max, polygonContains } from 'd3';
import { type PointerEvent, type RefObject, useState } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import { distance, type Point, sideOfLine } from '../primitives/geometry';
import type { StageLayout } from './stage-layout';

interface CuttingOptions {
  svg: RefObject<SVGSVGElement | null>;
  layout: StageLayout;
  /** The sides of the current cut. A drawn line divides them further. */
  sides: readonly (readonly ServerId[])[];
  active: boolean;
  onCut?: (groups: ServerId[][]) => void;
}

/** Shorter lines are accidental. */
const MIN_LENGTH_PX = 24;

/**
 * Tells the two sides of a drawn line apart. A line that comes back towards its start is a loop, with an inside and an
 * outside. Any other counts as straight, and as endless. Null if it is too short.
 */
export function sideOfDrawnLine(line: readonly Point[]): ((point: Point) => boolean) | null {
  const [first, last] = [line[0], line[line.length - 1]];
  const reach = max(line, (point) => distance(first, point)) ?? 0;
  if (reach < MIN_LENGTH_PX) return null;
  const loop = line.map(({ x, y }): [number, number] => [x, y]);
  return distance(first, last) < reach * 0.75
    ? ({ x, y }) => polygonContains(loop, [x, y])
    : (point) => sideOfLine(first, last, point) > 0;
}

export function usePartitionGesture({ svg, layout, sides, active, onCut }: CuttingOptions) {
  const [line, setLine] = useState<readonly Point[] | null>(null);

  const pointOf = (event: PointerEvent): Point => {
    const box = svg.current!.getBoundingClientRect();
    const scale = layout.size.width / Math.max(1, box.width);
    return { x: (event.clientX - box.left) * scale, y: (event.clientY - box.top) * scale };
  };

  return {
    line,
    onPointerDown: (event: PointerEvent): boolean => {
      if (event.button !== 0 || !active) return false;
      svg.current?.setPointerCapture(event.pointerId);
      setLine([pointOf(event)]);
      return true;
    },
    onPointerMove: (event: PointerEvent): boolean => {
      if (line === null) return false;
      const point = pointOf(event);
      setLine((drawn) => drawn && [...drawn, point]);
      return true;
    },
    onPointerUp: (): boolean => {
      if (line === null) return false;
      setLine(null);
      const isBeyond = sideOfDrawnLine(line);
      if (isBeyond === null) return true;
      const half = (side: readonly ServerId[], beyond: boolean) =>
        side.filter((id) => (id - 1 in layout.seats && isBeyond(layout.seats[id - 1])) === beyond);
      onCut?.(sides.flatMap((side) => [half(side, false), half(side, true)]).filter(({ length }) => length > 0));
      return true;
    },
    onPointerCancel: () => setLine(null),
  };
}
