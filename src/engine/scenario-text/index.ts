export { type ContinuedRun, compileScenario, continueRun } from './compile-scenario';
export { FIGURE_MARKS, type FigureOptions, VIEW_MARKS, type ViewMark } from './figure-options';
export { CLAUSE_EXAMPLES, LINE_EXAMPLES, type LineExample } from './line-examples';
export { linesOf, parseScenario, SCENARIO_OPTIONS } from './parse-scenario';
export { beginsAsScenario, isScenarioText, runFromAnyText } from './read-run';
export {
  SCENARIO_LIMITS,
  type ScenarioError,
  type ScenarioLimit,
  type ScenarioProblem,
  type ScenarioResult,
  type VoteObstacle,
} from './scenario-errors';
export type * from './scenario-types';
export { subjectOfStep } from './step-subject';
export { highestTermOf, initialStatesOf, printTable, termsOf, withTable } from './table';
