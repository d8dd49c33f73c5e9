import { useMemo } from 'react';
import { LAB_TEXTS, useTexts } from '../../i18n';
import type { SeriesResult } from '../../lab';
import { type DotPlotLayout, dotJitter, dotPlotLayout, sharedValueAxis } from '../../picture/plots/dot-plot';
import { tickLabelRows } from '../../picture/plots/plot-axis';
import { PlotFrame, plotBoxOf } from './PlotFrame';
import { finishedTrials } from './pick-and-open-trials';
import type { TrialPlotPoint } from './plot-cursor';
import {
  measuredValueText,
  parameterValueText,
  seriesColor,
  seriesName,
  trialPointText,
  variantName,
  variantsInChart,
} from './plot-labels';
import type { PlotProps } from './plot-types';

/** Draws one dot for each trial. If a parameter is swept, each variant gets its own chart. */
export function DotPlot(props: PlotProps) {
  const { experiment, results, panel, width, height } = props;
  const texts = useTexts(LAB_TEXTS);
  const variants = variantsInChart(experiment, panel);
  const measure = experiment.measure === 'lostTerms' ? texts.lostTermsAxis : texts.measures[experiment.measure];
  if (experiment.sweep === null || variants.length === 1) {
    return <Dots {...props} title={measure} axisOf={results} color={null} />;
  }
  const columns = width >= 640 ? 2 : 1;
  const part = Math.floor((width - (columns - 1) * 24) / columns);
  const rows = Math.ceil(variants.length / columns);
  const tall = Math.max(230, Math.floor(height / Math.min(2, rows)));
  return (
    <div className="plot-multiples" style={{ gridTemplateColumns: `repeat(${columns}, ${part}px)` }}>
      {variants.map((variant, i) => (
        <Dots
          key={variant.id}
          {...props}
          results={results.filter(({ line }) => line.variant.id === variant.id)}
          width={part}
          height={tall}
          title={texts.lineAt(variantName(texts, experiment, variant), measure)}
          axisOf={results}
          color={i}
        />
      ))}
    </div>
  );
}

interface DotsProps extends PlotProps {
  readonly title: string;
  /** The trials of all charts, which share an axis. */
  readonly axisOf: readonly SeriesResult[];
  /** The index of the color for all the dots, or null to give each column its own color. */
  readonly color: number | null;
}

function Dots({ experiment, results, width, height, title, axisOf, color }: DotsProps) {
  const texts = useTexts(LAB_TEXTS);
  const box = useMemo(() => plotBoxOf(width, height, { left: 74, right: 14 }), [width, height]);
  const scene = useMemo(() => {
    const y = sharedValueAxis(
      axisOf.flatMap(({ outcomes }) => outcomes.flatMap(({ value }) => (value === null ? [] : [value]))),
      box,
    );
    const groups = results.map(({ line, outcomes, summary }) => ({
      id: String(line.index),
      values: byTrial(outcomes),
      median: summary.median,
    }));
    return dotPlotLayout(groups, box, y);
  }, [results, axisOf, box]);
  const spots = useMemo(() => results.map((result, i) => spotsOf(result, scene, i)), [results, scene]);
  const { sweep } = experiment;
  const names = results.map(({ line }) =>
    sweep === null || line.x === null
      ? seriesName(texts, experiment, line)
      : parameterValueText(texts, sweep.parameter, line.x),
  );
  const rows = tickLabelRows(
    scene.columns.map(({ x }, value) => ({ value, at: x, labeled: true })),
    (i) => names[i],
  );
  return (
    <PlotFrame
      experiment={experiment}
      name={title}
      width={width}
      height={height}
      box={box}
      x={null}
      y={scene.y}
      xText={String}
      yText={(value) => measuredValueText(texts, experiment, value)}
      xTitle={sweep === null ? '' : texts.parameters[sweep.parameter]}
      yTitle={title}
      spots={spots}
      describe={(spot) => [trialPointText(texts, experiment, spot), texts.open]}
    >
      {scene.columns.map(({ id, x, width: wide, path, median }, i) => (
        <g key={id}>
          <path className="plot__dots" d={path} style={{ stroke: seriesColor(color ?? i) }} />
          {median === null ? null : <path className="plot__median" d={`M${x - wide / 2} ${median}h${wide}`} />}
          {rows[i] !== null && (
            <text className="plot__tick" x={x} y={box.bottom + 22 + rows[i] * 15} textAnchor="middle">
              {names[i]}
            </text>
          )}
        </g>
      ))}
    </PlotFrame>
  );
}

function byTrial(outcomes: SeriesResult['outcomes']): (number | null)[] {
  const values: (number | null)[] = [];
  for (const { trial, value } of outcomes) values[trial] = value;
  return values;
}

/** A series' points, sorted by value so that the arrow keys move through them in order. */
function spotsOf(result: SeriesResult, { columns, y }: DotPlotLayout, place: number): TrialPlotPoint[] {
  const { x, width } = columns[place];
  return finishedTrials(result).map((outcome) => ({
    x: x + (dotJitter(outcome.trial) - 0.5) * width,
    y: y.of(outcome.value),
    result,
    outcome,
  }));
}
