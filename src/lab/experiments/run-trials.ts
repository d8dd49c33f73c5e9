/** Runs the trials of an experiment, one at a time or as a task. */
import { type AnyRun, limitReachedBy } from '../../engine/sim';
import { trialSetupOf } from './bases';
import { type Experiment, type ExperimentSeries, experimentSeriesOf, trialSeed } from './experiment';
import { experimentMeasureById } from './measures';
import { leaveOut, type TrialMeasurement } from './trial-setup';

export interface TrialOutcome extends TrialMeasurement {
  readonly trial: number;
}

/** Returns a function that runs the trials of a series. */
function trialsOf(experiment: Experiment, line: ExperimentSeries): (trial: number) => TrialOutcome {
  const base = trialSetupOf(experiment.base);
  const measure = experimentMeasureById(experiment.measure);
  if ('compare' in base && 'compare' in measure) {
    const make = base.compare(line.settings);
    return (trial) => ({ trial, ...measure.compare(make(trialSeed(experiment, trial))) });
  }
  if ('prepare' in base && 'read' in measure) {
    const make = base.prepare(line.settings);
    return (trial) => {
      const made = make(trialSeed(experiment, trial));
      const measured = measure.read(made);
      const { cluster, brokenPremise } = made;
      // A measure of how leadership changes can't assume anything about it.
      const reason = limitReachedBy(cluster)
        ? 'overloaded'
        : !('isOfLeadership' in measure) && brokenPremise?.(cluster);
      return { trial, ...(reason ? leaveOut(reason, cluster.time) : measured) };
    };
  }
  throw new Error(`${experiment.measure} cannot be read from ${experiment.base}`);
}

/** Runs one trial. The same arguments always give the same outcome. */
export function runTrial(experiment: Experiment, line: ExperimentSeries, trial: number): TrialOutcome {
  return trialsOf(experiment, line)(trial);
}

/** The run of a trial, for viewing. */
export function runOfTrial(experiment: Experiment, line: ExperimentSeries, trial: number): AnyRun {
  const base = trialSetupOf(experiment.base);
  const seed = trialSeed(experiment, trial);
  return 'compare' in base ? base.compare(line.settings)(seed).trace.run : base.prepare(line.settings)(seed).run;
}

/** A batch of trials from one series. */
export interface TrialBatch {
  readonly experiment: Experiment;
  readonly line: number;
  readonly from: number;
  readonly count: number;
}

/** Reports the outcomes so far as progress, and returns all of them. */
export function* runTrialBatch({
  experiment,
  line,
  from,
  count,
}: TrialBatch): Generator<readonly TrialOutcome[], TrialOutcome[], void> {
  const doTrial = trialsOf(experiment, experimentSeriesOf(experiment)[line]);
  const outcomes: TrialOutcome[] = [];
  for (let trial = from; trial < from + count; trial++) {
    outcomes.push(doTrial(trial));
    yield outcomes;
  }
  return outcomes;
}

/**
 * The maximum number of trials per batch. It's small so that workers finish together, and one that fails loses little.
 */
const SHARE_MOST = 50;

/**
 * Splits the work into batches. The series take turns, so that each one shows up soon.
 *
 * @param done how many trials each series has already finished, counting from its first
 */
export function splitIntoTrialBatches(experiment: Experiment, done: readonly number[] = []): TrialBatch[] {
  const shares: TrialBatch[] = [];
  const lines = experimentSeriesOf(experiment);
  const few = lines.map(({ trials }) => (trials < experiment.trials ? 1 : 0));
  for (const { index, trials } of lines) {
    const size = Math.min(SHARE_MOST, Math.max(1, Math.ceil(trials / 4)));
    for (let from = done[index] ?? 0; from < trials; from += size) {
      shares.push({ experiment, line: index, from, count: Math.min(size, trials - from) });
    }
  }
  // A series is given fewer trials if they're slow to run, so it takes its turn last.
  return shares.sort((a, b) => a.from - b.from || few[a.line] - few[b.line] || a.line - b.line);
}
