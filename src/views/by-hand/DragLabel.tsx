import { max } from 'd3';
import { estimateTextWidth, interpolatePoint, type QuadraticCurve } from '../../picture/primitives/geometry';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';

export interface DragLabelProps {
  /** What the drag does, or why it can't. */
  readonly text: string | null;
  /** More lines, below the text. */
  readonly warnings?: readonly string[];
  readonly way: QuadraticCurve;
  readonly layout: StageLayout;
}

/** Sits beside the arrow if it can do so without covering either end, and otherwise above or below them. */
export function DragLabel({ text, warnings = [], way, layout: { size, sizes, r } }: DragLabelProps) {
  if (text === null) return null;
  const lines = [text, ...warnings];
  const ems = max(lines, (line) => estimateTextWidth(line, 1)) ?? 1;
  const font = Math.min(sizes.cause + 1, (size.width - 24) / ems);
  const pitch = 1.35 * font;
  const [width, height] = [ems * font + 16, font + 12 + warnings.length * pitch];
  const { a, b } = way;
  const middle = interpolatePoint(interpolatePoint(a, b), way.control);
  const centered = Math.max(0, Math.min(size.width - width, middle.x - width / 2));
  const beside = Math.abs(b.y - a.y) < r + height ? [] : [middle.x + 12, middle.x - 12 - width];
  const places = [
    ...beside.map((x) => ({ x, y: middle.y - height / 2 })),
    { x: centered, y: Math.min(a.y, b.y) - 2 * r - height },
  ];
  const { x, y } = places.find(({ x, y }) => x >= 0 && x + width <= size.width && y >= 0) ?? {
    x: centered,
    y: Math.min(size.height - height, Math.max(a.y, b.y) + 2.3 * r),
  };
  return (
    <g className="board-handles__label" transform={`translate(${x} ${y})`}>
      <rect width={width} height={height} rx={8} />
      {lines.map((line, i) => (
        <text
          key={line}
          className={i > 0 ? 'is-warning' : undefined}
          x={width / 2}
          y={6 + 0.85 * font + i * pitch}
          fontSize={font}
        >
          {line}
        </text>
      ))}
    </g>
  );
}
