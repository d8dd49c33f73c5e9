/** Handles drawing on the stage: a line between servers, or a loop around some. */
import { max, pairs, polygonContains } from 'd3';
import { type MouseEvent, type PointerEvent, type RefObject, useRef, useState } from 'react';
import type { ServerId } from '../../../engine/cluster-model';
import { type Box, distance, type Point, sideOfLine } from '../../primitives/geometry';
import type { StageLayout } from '../layout/stage-layout';
import { serverAt } from './server-at';

interface CuttingOptions {
  svg: RefObject<SVGSVGElement | null>;
  layout: StageLayout;
  viewBox: Box;
  /** The sides of the current partition. A drawn line divides them further. */
  sides: readonly (readonly ServerId[])[];
  /** When this is set, every press starts drawing a partition line. */
  onCut?: (groups: ServerId[][]) => void;
  /** Like `onCut`, but clicks still work, and the line has to start beside the servers and pass between them. */
  onDragCut?: (groups: ServerId[][]) => void;
}

/** A shorter line is treated as accidental. */
const MIN_LENGTH_PX = 24;

/**
 * Returns a function that tells the two sides of a drawn line apart, or null if the line is too short. A line that
 * comes back toward its start is a loop, with an inside and an outside. Any other line is treated as straight and
 * infinite.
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

/** Whether a line actually passes between two seats, instead of just pointing at the gap from a distance. */
function passesBetween(line: readonly Point[], seats: readonly Point[]): boolean {
  const crosses = ([a, b]: readonly Point[], c: Point, d: Point) =>
    sideOfLine(a, b, c) * sideOfLine(a, b, d) < 0 && sideOfLine(c, d, a) * sideOfLine(c, d, b) <= 0;
  return pairs(line).some((step) => seats.some((one) => seats.some((other) => crosses(step, one, other))));
}

/** Where the pointer is, in the coordinates of the marks. */
export function pointOnStage(svg: SVGSVGElement, viewBox: Box, { clientX, clientY }: MouseEvent): Point {
  const box = svg.getBoundingClientRect();
  const scale = viewBox.width / Math.max(1, box.width);
  return { x: viewBox.x + (clientX - box.left) * scale, y: viewBox.y + (clientY - box.top) * scale };
}

export function usePartitionGesture({ svg, layout, viewBox, sides, onCut, onDragCut }: CuttingOptions) {
  const [line, setLine] = useState<readonly Point[] | null>(null);
  /** Where a press began that may still become a drag. */
  const start = useRef<Point | null>(null);
  const wasDragged = useRef(false);
  const pointOf = (event: PointerEvent): Point => pointOnStage(svg.current!, viewBox, event);
  const begin = (event: PointerEvent, points: readonly Point[]) => {
    svg.current?.setPointerCapture(event.pointerId);
    setLine(points);
  };

  return {
    line,
    onPointerDown: (event: PointerEvent): boolean => {
      wasDragged.current = false;
      start.current = event.button === 0 && onDragCut && !onCut ? pointOf(event) : null;
      if (start.current !== null && serverAt(layout, start.current) !== null) start.current = null;
      if (event.button !== 0 || !onCut) return false;
      begin(event, [pointOf(event)]);
      return true;
    },
    onPointerMove: (event: PointerEvent): boolean => {
      if (line === null && (start.current === null || event.buttons !== 1)) return false;
      const point = pointOf(event);
      if (start.current === null) setLine((drawn) => drawn && [...drawn, point]);
      else if (distance(start.current, point) >= MIN_LENGTH_PX) {
        begin(event, [start.current, point]);
        start.current = null;
        wasDragged.current = true;
      }
      return line !== null;
    },
    onPointerUp: (): boolean => {
      start.current = null;
      if (line === null) return false;
      setLine(null);
      const isBeyond = sideOfDrawnLine(line);
      if (isBeyond === null) return true;
      const half = (side: readonly ServerId[], beyond: boolean) =>
        side.filter((id) => (id - 1 in layout.seats && isBeyond(layout.seats[id - 1])) === beyond);
      const groups = sides.flatMap((side) => [half(side, false), half(side, true)]).filter(({ length }) => length > 0);
      if (onCut) onCut(groups);
      else if (groups.length > sides.length && passesBetween(line, layout.seats)) onDragCut?.(groups);
      return true;
    },
    onPointerCancel: () => {
      start.current = null;
      setLine(null);
    },
    /** Stops the click at the end of a drag from selecting anything. */
    onClickCapture: (event: MouseEvent) => {
      if (wasDragged.current) event.stopPropagation();
      wasDragged.current = false;
    },
  };
}
