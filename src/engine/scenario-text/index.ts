export { highestTermOf, termsOf } from './assumed-terms';
export { type ContinuedRun, compileLesson, compileScenario, continueRun, lessonOfRun } from './compile-scenario';
export { FIGURE_MARKS, type FigureOptions, VIEW_MARKS, type ViewMark } from './figure-options';
export { notesOfLesson } from './lesson-notes';
export { LESSON_LABELS, type LessonLabel, STAGE_LABELS, WORD_PLACEHOLDER } from './lesson-words';
export { CLAUSE_EXAMPLES, LESSON_EXAMPLES, LINE_EXAMPLES, type LineExample } from './line-examples';
export { linesOf, parseLesson, parseScenario } from './parse-lesson';
export { SCENARIO_OPTIONS } from './parse-scenario';
export { beginsAsScenario, isScenarioText, runFromAnyText } from './read-run';
export { RULE_NAMES } from './rule-names';
export {
  isImpossibleRow,
  printable,
  SCENARIO_LIMITS,
  type ScenarioError,
  type ScenarioLimit,
  type ScenarioProblem,
  type ScenarioResult,
  type VoteObstacle,
} from './scenario-errors';
export type * from './scenario-types';
export { subjectOfStep } from './step-subject';
export { initialStatesOf, printTable, withTable } from './table';
