import { type Experiment, findExperiment, paperFigure16CurveFor, type SeriesResult } from '../../lab';

/** Whether the experiment is Figure 16 with the paper's cluster, so that the numbers are comparable. */
export function matchesPaperSetup(experiment: Experiment): boolean {
  const papers = findExperiment('figure-16');
  return experiment.id === 'figure-16' && JSON.stringify(experiment.settings) === JSON.stringify(papers?.settings);
}

/** The paper's numbers for a series, or null if they aren't comparable. */
export const paperFiguresForSeries = (experiment: Experiment, { line }: SeriesResult) =>
  matchesPaperSetup(experiment) ? paperFigure16CurveFor(line.variant.id) : null;
