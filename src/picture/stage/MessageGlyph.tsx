import type { MessageSymbol } from '../../engine/cluster-model';
import { termColorClassName } from '../primitives/canvas-styles';
import { type MessageGlyphPart, type MessageGlyphShape, messageGlyphShapeOf } from '../primitives/message-glyphs';
import '../primitives/symbols.css';

interface MessageGlyphProps {
  kind: MessageSymbol;
  /** The terms of its entries. */
  terms?: readonly number[];
  /** Whom a vote is for, if not its sender. */
  candidate?: number;
  x?: number;
  y?: number;
  /** 1 is the size in the legend, where a tag with one entry is 43 by 28 pixels. */
  scale?: number;
  /** Where it points, clockwise from 3 o'clock. */
  degrees?: number;
  /** Without numbers. */
  plain?: boolean;
}

/** A message centred at (x, y). */
export function MessageGlyph(props: MessageGlyphProps) {
  const { kind, terms = [], x = 0, y = 0, scale = 1, degrees = 0, plain } = props;
  const glyph = messageGlyphShapeOf({ mark: kind, terms, candidate: props.candidate }, scale, false, plain);
  return (
    <g className={`message hue-${glyph.hue}`} transform={`translate(${x} ${y}) rotate(${degrees})`}>
      <GlyphParts glyph={glyph} degrees={degrees} />
    </g>
  );
}

function GlyphParts({ glyph, degrees }: { glyph: MessageGlyphShape; degrees: number }) {
  return glyph.parts.map((part) => <GlyphElement key={`${part.part} ${part.x}`} part={part} degrees={degrees} />);
}

function GlyphElement({ part, degrees }: { part: MessageGlyphPart; degrees: number }) {
  const { x, y } = part;
  switch (part.shape) {
    case 'path':
      return (
        <path
          className={`glyph-${part.part}`}
          d={part.d}
          transform={`translate(${x} ${y}) rotate(${part.upright ? -degrees : 0})`}
        />
      );
    case 'circle':
      return <circle className={`glyph-${part.part}`} cx={x} cy={y} r={part.radius} />;
    case 'cell':
      return (
        <rect
          className={`glyph-cell ${termColorClassName(part.term)}`}
          x={x - part.size / 2}
          y={y - part.size / 2}
          width={part.size}
          height={part.size}
          rx={2.5}
        />
      );
    case 'text':
      return (
        <text
          className={`glyph-number ${part.term === null ? 'is-count' : termColorClassName(part.term)}`}
          x={x}
          y={y + part.size * 0.345}
          fontSize={part.size}
          transform={degrees === 0 ? undefined : `rotate(${-degrees} ${x} ${y})`}
        >
          {part.text}
        </text>
      );
  }
}
