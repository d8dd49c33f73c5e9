/** Picks the trials in a series that are worth opening, and opens their runs. */

import { greatest } from 'd3';
import { runAddress } from '../../activities/challenge/run-address';
import { type Experiment, runOfTrial, type SeriesResult, type TrialOutcome } from '../../lab';
import { navigate } from '../../store/address/url-writer';

/** Opens a trial's run in the sandbox, at its most interesting moment. */
export function openTrialInSandbox(experiment: Experiment, { line }: SeriesResult, { trial, at }: TrialOutcome): void {
  navigate(runAddress({ run: runOfTrial(experiment, line, trial), time: at }));
}

/** The trial with the median value, or else the first trial. Null if no trial has run. */
export const medianTrialOutcome = ({ outcomes, summary }: SeriesResult): TrialOutcome | null =>
  outcomes.find(({ value }) => value === summary.median) ?? outcomes[0] ?? null;

/** The first trial that never finished, or else the one with the highest value. Null if no trial has run. */
export const worstTrialOutcome = ({ outcomes }: SeriesResult): TrialOutcome | null =>
  greatest(outcomes, ({ value }) => value ?? Number.POSITIVE_INFINITY) ?? null;

/** The trials that finished, sorted from the lowest value to the highest. */
export const finishedTrials = ({ outcomes }: SeriesResult): readonly (TrialOutcome & { readonly value: number })[] =>
  outcomes
    .filter((outcome): outcome is TrialOutcome & { readonly value: number } => outcome.value !== null)
    .sort((a, b) => a.value - b.value || a.trial - b.trial);
