export { TRIAL_SETUP_IDS, type TrialSetupId, trialSetupOf } from './bases';
export { AWS_REGIONS } from './bases/continents';
export { EXPERIMENT_IDS, EXPERIMENTS, findExperiment, timeoutRangeVariant } from './catalog';
export {
  EXPERIMENT_LIMITS,
  type Experiment,
  type ExperimentSeries,
  type ExperimentVariant,
  experimentSeriesOf,
  fixedExperimentParameters,
  validateExperiment,
} from './experiment';
export {
  type ExperimentParameterId,
  type ExperimentSettings,
  experimentParameterError,
  experimentParameterOf,
  experimentSettingsWith,
  isExperimentParameterId,
  type PartialExperimentSettings,
  validateExperimentSettings,
} from './experiment-parameters';
export { EXPERIMENT_MEASURE_IDS, type ExperimentMeasureId, experimentMeasureById } from './measures';
export {
  differsNotablyFromPaper,
  type ExperimentResults,
  paperFigure16CurveFor,
  resultsMetadataLines,
  resultsToCsv,
  resultsToJson,
  type SeriesResult,
  seriesResultsOf,
  seriesSummaryValue,
} from './results';
export {
  runOfTrial,
  runTrial,
  runTrialBatch,
  splitIntoTrialBatches,
  type TrialBatch,
  type TrialOutcome,
} from './run-trials';
export { quantile, summarizeSample, wilsonInterval } from './statistics';
export { LEFT_OUT_REASONS } from './trial-setup';
