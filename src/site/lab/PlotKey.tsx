import { symbol, symbolCircle, symbolCross, symbolDiamond, symbolSquare, symbolTriangle, symbolWye } from 'd3';
import type { ReactNode } from 'react';
import { seriesColor, seriesStroke } from './plot-labels';

const SHAPES = [symbolCircle, symbolSquare, symbolTriangle, symbolDiamond, symbolCross, symbolWye];
const AREA_PX = 72;

/** The symbol of a chart's nth line. Its shape tells the lines apart without their colors, which repeat. */
export function SeriesMark({ place, x, y }: { readonly place: number; readonly x: number; readonly y: number }) {
  const d = symbol(SHAPES[(place + Math.floor(place / SHAPES.length)) % SHAPES.length], AREA_PX)() ?? '';
  return <path className="plot__mark" d={d} transform={`translate(${x} ${y})`} style={{ fill: seriesColor(place) }} />;
}

export const KeySample = ({ children }: { readonly children: ReactNode }) => (
  <svg width={28} height={16} viewBox="-14 -8 28 16" aria-hidden="true">
    {children}
  </svg>
);

/** Names the lines outside their plot, where no name can cover a curve. */
export function PlotKey({ names }: { readonly names: readonly string[] }) {
  if (names.length < 2) return null;
  return (
    <ul className="plot__key flow">
      {names.map((name, i) => (
        <li key={name}>
          <KeySample>
            <path d="M-14 0H14" strokeWidth={2} style={seriesStroke(i)} />
            <SeriesMark place={i} x={0} y={0} />
          </KeySample>
          {name}
        </li>
      ))}
    </ul>
  );
}
