/** Exports results as a CSV file, or plots as SVG or PNG. Each file records the parameters and seeds. */

import type { LabTexts } from '../../i18n';
import {
  type Experiment,
  type ExperimentResults,
  experimentSeriesOf,
  fixedExperimentParameters,
  resultsMetadataLines,
  resultsToCsv,
  type SeriesResult,
} from '../../lab';
import { drawingOfElement } from '../../tools/export/element-drawing';
import { interfaceFontFaces } from '../../tools/export/page-styles';
import { createSvgElement, sharpPngOf } from '../../tools/export/svg-file';
import { downloadBlob } from '../../ui/download';
import { parameterValueText } from './plot-labels';

export function downloadResultsCsv(experiment: Experiment, results: ExperimentResults): void {
  downloadBlob(new Blob([resultsToCsv(experiment, results)], { type: 'text/csv' }), `raftarium-${experiment.id}.csv`);
}

/** What the experiment asked, and what a reader needs to repeat it. */
export function experimentCaption(experiment: Experiment, plotted: readonly SeriesResult[], texts: LabTexts): string {
  const counts = plotted.map(({ outcomes, leftOut }) => outcomes.length + leftOut.length);
  const [{ settings }] = experimentSeriesOf(experiment);
  // A heartbeat interval of 0 stands for the default, which is half of the shortest election timeout.
  const named = fixedExperimentParameters(experiment).filter((id) => id !== 'heartbeat' || settings[id] > 0);
  return texts.caption({
    ...texts.experiments[experiment.id],
    seed: experiment.seed,
    fewest: Math.min(...counts),
    most: Math.max(...counts),
    isUnfinished: plotted.some(({ line }, i) => counts[i] < line.trials),
    settings: named.map((id) => texts.parameterAt(texts.parameters[id], parameterValueText(texts, id, settings[id]))),
  });
}

/** The page's plots with their keys, in the same layout, above a caption. */
export async function downloadPlots(
  experiment: Experiment,
  results: ExperimentResults,
  plotted: readonly SeriesResult[],
  texts: LabTexts,
  as: 'svg' | 'png',
): Promise<void> {
  const plots = document.querySelector<HTMLElement>('.plot-pane__box > *');
  if (plots === null) return;
  const drawing = drawingOfElement(plots, {
    caption: experimentCaption(experiment, plotted, texts),
    under: [createSvgElement('desc', {}, resultsMetadataLines(experiment, results).join('\n'))],
    fontFaces: await interfaceFontFaces(),
  });
  const file = as === 'svg' ? new Blob([drawing.svg], { type: 'image/svg+xml' }) : await sharpPngOf(drawing);
  if (file !== null) downloadBlob(file, `raftarium-${experiment.id}.${as}`);
}
