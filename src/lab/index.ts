export * from './experiments';
export {
  counterexampleLength,
  type FuzzInput,
  findFirstViolation,
  findViolationForSeed,
  fuzzUntilViolation,
  type ViolatingRun,
} from './fuzz';
export {
  type GuidedSearchInput,
  type GuidedSearchProgress,
  guidedViolationSearch,
} from './guided-search';
export { allFeaturesChaosRun, chaosRun, faultFreeRun } from './raft/chaos-runs';
export type { NearMiss } from './raft/near-miss';
export { findNeededRules, type NeededRule, type NeededRules } from './raft/needed-rules';
export { supportsRandomFuzzing } from './raft/raft-only-searches';
export { repeatOutage } from './raft/repeat-outage';
export { runGeneratorToEnd } from './run-generator-task';
export { shrinkCounterexamples } from './shrink-counterexample';
