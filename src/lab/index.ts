export { calmRun, chaosRun, wideChaosRun } from './chaos';
export { type CostComparison, compare } from './compare';
export * from './experiments';
export { type Exploration, type Explored, explore, movesIn } from './explore';
export { type BrokenRun, judge, lengthOf, type Trials, tryRun, tryRuns } from './hunt';
export { shrinkAll } from './shrink';
export { complete } from './task';
