/** The labels of series, values and axes. */
import type { LabTexts } from '../../i18n';
import {
  type Experiment,
  type ExperimentParameterId,
  type ExperimentSeries,
  type ExperimentVariant,
  experimentMeasureById,
  experimentParameterOf,
  experimentSeriesOf,
} from '../../lab';
import type { TrialPlotPoint } from './plot-cursor';

export function variantName(texts: LabTexts, experiment: Experiment, { id }: ExperimentVariant): string {
  if (experiment.id === 'figure-16') return `${id.replace('-', '–')}\u00a0${texts.units.ms}`;
  return texts.experiments[experiment.id]?.variants[id] ?? id;
}

/** A parameter's value with its unit. */
export function parameterValueText(texts: LabTexts, id: ExperimentParameterId, value: number): string {
  const { unit } = experimentParameterOf(id);
  if (unit === 'place') return texts.regions[value - 1] ?? String(value);
  if (unit === 'protocol') return texts.protocols[value - 1] ?? String(value);
  if (unit === 'mode') return texts.modes[value] ?? String(value);
  if (unit === 'switch') return texts.switches[value] ?? String(value);
  return texts.setting(value, unit);
}

/** The unit of a parameter; empty if it has none. */
export function parameterUnitText(texts: LabTexts, id: ExperimentParameterId): string {
  const { unit } = experimentParameterOf(id);
  return unit in texts.units ? texts.units[unit as keyof LabTexts['units']] : '';
}

/** The label of a series, which names its variant, its value of the swept parameter, or both. */
export function seriesName(texts: LabTexts, experiment: Experiment, line: ExperimentSeries): string {
  const { sweep, variants } = experiment;
  const name = variantName(texts, experiment, line.variant);
  if (sweep === null || line.x === null) return name;
  const value = texts.parameterAt(
    texts.parameters[sweep.parameter],
    parameterValueText(texts, sweep.parameter, line.x),
  );
  return variants.length === 1 ? value : texts.lineAt(name, value);
}

/** A measured value with its unit. */
export function measuredValueText(texts: LabTexts, experiment: Experiment, value: number | null): string {
  const { unit } = experimentMeasureById(experiment.measure);
  return texts.value(value ?? Number.POSITIVE_INFINITY, unit);
}

/** A trial with its series, value and seed. */
export function trialPointText(texts: LabTexts, experiment: Experiment, { result, outcome }: TrialPlotPoint): string {
  const { value, trial } = outcome;
  const name = seriesName(texts, experiment, result.line);
  return texts.point(name, measuredValueText(texts, experiment, value), trial, (experiment.seed + trial) >>> 0);
}

/** Formats a series' summary, which is its median, its mean, or the percentage of trials with an event. */
export function summaryValueText(texts: LabTexts, experiment: Experiment, value: number): string {
  const { unit, summary } = experimentMeasureById(experiment.measure);
  return texts.value(value, summary === 'share' ? 'percent' : unit);
}

/** The number of charts, which is 1 if all the lines share one. */
export function chartCount({ variants }: Experiment): number {
  return Math.max(1, ...variants.map(({ panels }) => Math.max(0, ...(panels ?? [0])) + 1));
}

/** The variants in a chart, in order. A variant's index determines its color. */
export function variantsInChart({ variants }: Experiment, panel: number): readonly ExperimentVariant[] {
  return variants.filter(({ panels }) => panels === undefined || panels.includes(panel));
}

export function seriesInChart(experiment: Experiment, panel: number): ExperimentSeries[] {
  const shown = new Set(variantsInChart(experiment, panel).map(({ id }) => id));
  return experimentSeriesOf(experiment).filter(({ variant }) => shown.has(variant.id));
}

/** The color of a chart's nth line. */
export const seriesColor = (place: number): string => `var(--series-${(place % 6) + 1})`;

/** The stroke of a chart's nth line. Each time the colors start over, the dashes change. */
export const seriesStroke = (place: number) => ({
  stroke: seriesColor(place),
  strokeDasharray: [undefined, '12 3 2 3', '2 3'][Math.floor(place / 6)],
});
