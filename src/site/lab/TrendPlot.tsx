import { useMemo } from 'react';
import { LAB_TEXTS, useTexts } from '../../i18n';
import { experimentMeasureById, experimentParameterOf, type SeriesResult, seriesSummaryValue } from '../../lab';
import { type TrendPlotLayout, trendPlotLayout } from '../../picture/plots/trend-plot';
import { PlotFrame, plotBoxOf } from './PlotFrame';
import { PlotKey, SeriesMark } from './PlotKey';
import { medianTrialOutcome } from './pick-and-open-trials';
import type { TrialPlotPoint } from './plot-cursor';
import {
  parameterValueText,
  seriesColor,
  seriesName,
  seriesStroke,
  summaryValueText,
  variantName,
  variantsInChart,
} from './plot-labels';
import type { PlotProps } from './plot-types';

/** Plots the measure against the swept parameter, with a line through each variant's medians, means, or percentages. */
export function TrendPlot({ experiment, results, panel, width, height }: PlotProps) {
  const texts = useTexts(LAB_TEXTS);
  const { common } = useTexts();
  const { sweep } = experiment;
  const variants = variantsInChart(experiment, panel);
  const scene = useMemo(() => {
    const lines = variantsInChart(experiment, panel).map((variant) => ({
      id: variant.id,
      points: resultsOfVariant(results, variant.id).map((result) => pointOf(experiment, result)),
    }));
    const places = sweep !== null && ['place', 'mode', 'switch'].includes(experimentParameterOf(sweep.parameter).unit);
    return trendPlotLayout(
      lines,
      sweep?.values ?? [],
      plotBoxOf(width, height, { left: 74, right: 20 }),
      places,
      topOf(experiment),
    );
  }, [experiment, results, panel, width, height, sweep]);
  const spots = useMemo(
    () => scene.lines.map(({ id, marks }) => spotsOf(marks, resultsOfVariant(results, id))),
    [scene, results],
  );
  if (sweep === null) return null;
  const describe = ({ result: { line, summary } }: TrialPlotPoint): string[] => {
    const value = summaryValueText(texts, experiment, seriesSummaryValue(experiment, summary));
    return [common.labeled(seriesName(texts, experiment, line), value), texts.open];
  };
  return (
    <PlotFrame
      experiment={experiment}
      name={texts.measures[experiment.measure]}
      width={width}
      height={height}
      box={scene.box}
      x={scene.x}
      y={scene.y}
      xText={(value) => parameterValueText(texts, sweep.parameter, value)}
      yText={(value) => summaryValueText(texts, experiment, value)}
      xTitle={texts.parameters[sweep.parameter]}
      yTitle={`${texts.measures[experiment.measure]}${scene.y.log ? ` · ${texts.logScale}` : ''}`}
      spots={spots}
      describe={describe}
      legend={<PlotKey names={variants.map((variant) => variantName(texts, experiment, variant))} />}
    >
      {scene.lines.map(({ id, path, marks }, i) => (
        <g key={id} style={{ stroke: seriesColor(i) }}>
          <path className="plot__line" d={path} style={seriesStroke(i)} />
          {marks.map((mark) => (
            <g key={mark.index}>
              <path className="plot__whisker" d={`M${mark.x} ${mark.low}V${mark.high}`} />
              <SeriesMark place={i} x={mark.x} y={mark.y} />
            </g>
          ))}
        </g>
      ))}
    </PlotFrame>
  );
}

const resultsOfVariant = (results: readonly SeriesResult[], id: string): SeriesResult[] =>
  results.filter(({ line }) => line.variant.id === id);

function pointOf(experiment: PlotProps['experiment'], { line, summary }: SeriesResult) {
  const y = seriesSummaryValue(experiment, summary);
  const isShare = experimentMeasureById(experiment.measure).summary === 'share';
  const [low, high] = isShare ? [summary.shareLow * 100, summary.shareHigh * 100] : [summary.p10, summary.p90];
  const or = (value: number) => (Number.isFinite(value) ? value : y);
  return { x: line.x ?? 0, y, low: or(low), high: or(high) };
}

/** The measure's highest possible value, or null if it has no limit. */
function topOf(experiment: PlotProps['experiment']): number | null {
  const { unit, summary } = experimentMeasureById(experiment.measure);
  return unit === 'percent' || summary === 'share' ? 100 : null;
}

/** The selectable point for each mark, which opens the median trial of its series. */
function spotsOf(marks: TrendPlotLayout['lines'][number]['marks'], results: readonly SeriesResult[]): TrialPlotPoint[] {
  return marks.flatMap(({ x, y, index }) => {
    const result = results[index];
    const outcome = result && medianTrialOutcome(result);
    return outcome ? [{ x, y, result, outcome }] : [];
  });
}
