export type { UserFunctionCallReport } from './call-report';
export { syntaxErrorOffset } from './compile';
export type { ConsoleLine } from './console';
export { userFunctionDemoRun } from './demo-and-fuzz-runs';
export { USER_CODE_ERROR_TYPES, type UserCodeError, UserCodeException, type UserCodeFailedResult } from './errors';
export { exerciseChallengeId, USER_FUNCTION_EXERCISES, type UserFunctionExercise } from './exercises';
export { type FunctionFuzzResult, fuzzUserFunction } from './fuzz';
export { recordUserFunction } from './record-user-function-run';
export {
  codingHintSentences,
  functionFuzzSentence,
  raftReasonSentence,
  switchLike,
  userCodeErrorSentence,
} from './result-texts';
export { type DeviationFromRaft, simulateUserFunction } from './run-user-function';
export { USER_FUNCTION_IDS, type UserFunctionId, type UserFunctionSource } from './user-functions';
