export {
  type ContinuedRun,
  compileLesson,
  compileScenario,
  continueRun,
  lessonOfRun,
} from './compile/compile-scenario';
export { notesOfPoints } from './compile/point-notes';
export { subjectOfStep } from './compile/step-subject';
export { isAboutDisks } from './compile/unsynced-disks';
export { notesOfLesson } from './lesson-notes';
export { FIGURE_MARKS, type FigureOptions, VIEW_MARKS, type ViewMark } from './parse/figure-options';
export { hasPuzzle, linesOf, parseLesson, parseScenario } from './parse/parse-lesson';
export { SCENARIO_OPTIONS } from './parse/parse-scenario';
export { beginsAsScenario, isRunText, isScenarioText, runFromAnyText } from './read-run';
export {
  describeEach,
  eachError,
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
export { LESSON_LABELS, type LessonLabel, STAGE_LABELS, WORD_PLACEHOLDER } from './syntax/lesson-words';
export { CLAUSE_EXAMPLES, LESSON_EXAMPLES, LINE_EXAMPLES, type LineExample } from './syntax/line-examples';
export { RULE_NAMES } from './syntax/rule-names';
export { highestTermOf, termsOf } from './tables/assumed-terms';
export { printTable, upgradedTextOf, withTable } from './tables/print-table';
export { initialStatesOf } from './tables/table';
