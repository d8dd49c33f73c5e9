/** The tasks that the general-purpose worker can run, by name. */
import type { BOARD_TASKS } from '../engine/board/search/board-tasks';
import { answerLogQuestions } from '../engine/log-questions';
import {
  findNeededRules,
  fuzzUntilViolation,
  guidedViolationSearch,
  repeatOutage,
  runTrialBatch,
  shrinkCounterexamples,
} from '../lab';
import type { fuzzUntilStall } from '../lab/recovery/check-recovery';
import type { fuzzUserProtocol, recordUserProtocol } from '../user-code/protocols';
import type { fuzzUserFunction, recordUserFunction } from '../user-code/rules';

export const WORKER_TASKS = {
  tryRuns: fuzzUntilViolation,
  explore: guidedViolationSearch,
  shrinkAll: shrinkCounterexamples,
  doTrials: runTrialBatch,
  answerLogQuestions,
  findNeededRules,
  repeatOutage,
} as const;

/** The tasks that run user code, which have their own workers. */
export interface UserCodeTasks {
  readonly fuzzUserFunction: typeof fuzzUserFunction;
  readonly recordUserFunction: typeof recordUserFunction;
  readonly fuzzUserProtocol: typeof fuzzUserProtocol;
  readonly recordUserProtocol: typeof recordUserProtocol;
}

/** The tasks that only the command line runs, so that no page downloads them. */
export interface CommandLineTasks {
  readonly tryRecoveries: typeof fuzzUntilStall;
}

type WorkerTasks = typeof WORKER_TASKS & CommandLineTasks & UserCodeTasks & typeof BOARD_TASKS;
export type WorkerTaskName = keyof WorkerTasks;

/** Types of a task's input, progress and output. All are plain data. */
export type WorkerTaskInput<N extends WorkerTaskName> = Parameters<WorkerTasks[N]>[0];
export type WorkerTaskProgress<N extends WorkerTaskName> =
  ReturnType<WorkerTasks[N]> extends Generator<infer P> ? P : never;
export type WorkerTaskOutput<N extends WorkerTaskName> =
  ReturnType<WorkerTasks[N]> extends Generator<unknown, infer O, unknown> ? O : never;
