/** The measures by name. Each reads a number from a run, and picks an interesting moment in it. */
import type { LeaderCrashRun } from '../../../content/protocols/comparison-runs';
import type { ExperimentTrial, TrialMeasurement } from '../trial-setup';
import { availabilityPercent, electionsPerHour, leaderChangesPerMinute, measureRecoveryTime } from './availability';
import { measureOperationRate, measureReadRate, measureReadStaleness, measureWriteLatency } from './clients';
import { measureLeaderlessTime, measureTermsWithoutLeader } from './leaderless';
import { diskWritesPerDecision, downtimeAfterCrash, messagesPerDecision } from './protocol-costs';

export type MeasureUnit = 'ms' | 'percent' | 'perSecond' | 'perMinute' | 'perHour' | 'terms' | 'count';

interface MeasureSummary {
  readonly unit: MeasureUnit;
  /** How to summarize the trials of a series: by median, by mean, or by the percentage that is not zero. */
  readonly summary: 'median' | 'mean' | 'share';
}

interface Measure extends MeasureSummary {
  readonly read: (trial: ExperimentTrial) => TrialMeasurement;
  readonly isOfLeadership?: true;
}

/** A measure for runs that compare the four protocols. */
interface ProtocolMeasure extends MeasureSummary {
  readonly compare: (trial: LeaderCrashRun) => TrialMeasurement;
}

const MEASURES = {
  leaderless: { unit: 'ms', read: measureLeaderlessTime, summary: 'median' },
  lostTerms: { unit: 'terms', read: measureTermsWithoutLeader, summary: 'share' },
  available: { unit: 'percent', read: availabilityPercent, summary: 'mean', isOfLeadership: true },
  leaderChanges: { unit: 'perMinute', read: leaderChangesPerMinute, summary: 'mean', isOfLeadership: true },
  elections: { unit: 'perHour', read: electionsPerHour, summary: 'mean', isOfLeadership: true },
  operationRate: { unit: 'perSecond', read: measureOperationRate, summary: 'median' },
  writeLatency: { unit: 'ms', read: measureWriteLatency, summary: 'median' },
  readRate: { unit: 'perSecond', read: measureReadRate, summary: 'median' },
  staleness: { unit: 'ms', read: measureReadStaleness, summary: 'mean' },
  recovery: { unit: 'ms', read: measureRecoveryTime, summary: 'median' },
  decisionMessages: { unit: 'count', compare: messagesPerDecision, summary: 'median' },
  decisionWrites: { unit: 'count', compare: diskWritesPerDecision, summary: 'median' },
  withoutService: { unit: 'ms', compare: downtimeAfterCrash, summary: 'median' },
} as const satisfies Record<string, Measure | ProtocolMeasure>;

export type ExperimentMeasureId = keyof typeof MEASURES;
export const EXPERIMENT_MEASURE_IDS = Object.keys(MEASURES) as ExperimentMeasureId[];
export const experimentMeasureById = <Id extends ExperimentMeasureId>(id: Id): (typeof MEASURES)[Id] => MEASURES[id];
