import { type KeyboardEvent, type PointerEvent, type ReactNode, useId, useRef, useState } from 'react';
import { LAB_TEXTS, useTexts } from '../../i18n';
import type { Experiment } from '../../lab';
import type { PlotAxis, PlotBox } from '../../picture/plots/plot-axis';
import { tickLabelRows } from '../../picture/plots/plot-axis';
import { placePlotTooltip } from '../../picture/plots/plot-points';
import { openTrialInSandbox } from './pick-and-open-trials';
import { movePlotCursor, type PlotCursor, plotCursorAt, type TrialPlotPoint } from './plot-cursor';

/** The area inside the axes. The margins at its sides leave room for the labels. */
export const plotBoxOf = (width: number, height: number, margins: Pick<PlotBox, 'left' | 'right'>): PlotBox => ({
  left: margins.left,
  right: width - margins.right,
  top: 40,
  bottom: height - 62,
});

interface PlotFrameProps extends AxesProps {
  readonly experiment: Experiment;
  readonly name: string;
  readonly width: number;
  readonly height: number;
  /** The points, grouped by line, in the order that the arrow keys visit them. */
  readonly spots: readonly (readonly TrialPlotPoint[])[];
  readonly describe: (spot: TrialPlotPoint) => readonly string[];
  /** The names of the lines and any notes, which stay outside the plot. */
  readonly legend?: ReactNode;
  readonly children: ReactNode;
}

/** The axes of a plot, and a cursor that moves between its points by pointer or keyboard. */
export function PlotFrame(props: PlotFrameProps) {
  const { experiment, name, width, height, spots, describe, legend, children } = props;
  const texts = useTexts(LAB_TEXTS);
  const id = useId();
  const svg = useRef<SVGSVGElement>(null);
  const [cursor, setCursor] = useState<PlotCursor | null>(null);
  const spot = cursor === null ? undefined : spots[cursor.line]?.[cursor.index];
  const open = () => {
    if (spot !== undefined) openTrialInSandbox(experiment, spot.result, spot.outcome);
  };
  const onPointer = (event: PointerEvent) => setCursor(plotCursorAt(spots, svg.current, event, width));
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') open();
    const next = movePlotCursor(spots, cursor, event.key);
    if (next === null) return;
    event.preventDefault();
    setCursor(next);
  };
  return (
    <div className="plot">
      {legend && <div>{legend}</div>}
      <svg
        ref={svg}
        className="plot__svg"
        viewBox={`0 0 ${width} ${height}`}
        width={width}
        height={height}
        role="application"
        aria-label={texts.plot(name)}
        aria-describedby={`${id}-help ${id}-now`}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: see above.
        tabIndex={0}
        onPointerMove={onPointer}
        onPointerLeave={() => setCursor(null)}
        onPointerDown={onPointer}
        onClick={open}
        onKeyDown={onKeyDown}
        style={{ cursor: spot === undefined ? undefined : 'pointer' }}
      >
        <Axes {...props} />
        {children}
        {spot && <CursorMark spot={spot} box={props.box} lines={describe(spot)} />}
      </svg>
      <p id={`${id}-help`} className="unseen">
        {texts.plotHelp}
      </p>
      <p id={`${id}-now`} className="unseen" aria-live="polite">
        {spot === undefined ? '' : describe(spot).join('. ')}
      </p>
    </div>
  );
}

interface AxesProps {
  readonly box: PlotBox;
  /** The x axis, or null if the columns have their own labels. */
  readonly x: PlotAxis | null;
  readonly y: PlotAxis;
  readonly xText: (value: number) => string;
  readonly yText: (value: number) => string;
  readonly xTitle: string;
  readonly yTitle: string;
}

/** Grid lines, ticks and labels of the axes. */
function Axes({ box, x, y, xText, yText, xTitle, yTitle }: AxesProps) {
  const rows = x === null ? [] : tickLabelRows(x.ticks, xText);
  return (
    <g className="plot__axes">
      {y.ticks.map(({ value, at, labeled }) =>
        labeled ? (
          <g key={value}>
            <line className="plot__rule" x1={box.left} x2={box.right} y1={at} y2={at} />
            <text className="plot__tick" x={box.left - 10} y={at + 4} textAnchor="end">
              {yText(value)}
            </text>
          </g>
        ) : null,
      )}
      <line className="plot__axis" x1={box.left} x2={box.right} y1={box.bottom} y2={box.bottom} />
      {x?.ticks.map(({ value, at }, i) => {
        const row = rows[i];
        return (
          <g key={value}>
            <line className="plot__axis" x1={at} x2={at} y1={box.bottom} y2={box.bottom + (row === null ? 3 : 6)} />
            {row === null ? null : (
              <text className="plot__tick" x={at} y={box.bottom + 22 + row * 15} textAnchor="middle">
                {xText(value)}
              </text>
            )}
          </g>
        );
      })}
      <text className="plot__title" x={box.left - 54} y={box.top - 20}>
        {yTitle}
      </text>
      <text className="plot__title" x={box.right} y={box.bottom + 54} textAnchor="end">
        {xTitle}
      </text>
    </g>
  );
}

interface CursorMarkProps {
  readonly spot: TrialPlotPoint;
  readonly box: PlotBox;
  readonly lines: readonly string[];
}

/** Marks the selected point and shows its description. */
function CursorMark({ spot, box, lines }: CursorMarkProps) {
  const { x, y, isRight } = placePlotTooltip(spot, lines, box);
  return (
    <g className="plot__cursor">
      <line className="plot__drop" x1={spot.x} x2={spot.x} y1={spot.y} y2={box.bottom} />
      <circle className="plot__ring" cx={spot.x} cy={spot.y} r={6} />
      {lines.map((line, i) => (
        <text key={line} className="plot__tip" x={x} y={y + i * 19} textAnchor={isRight ? 'start' : 'end'}>
          {line}
        </text>
      ))}
    </g>
  );
}
