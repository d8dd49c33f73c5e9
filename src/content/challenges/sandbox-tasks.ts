/** Tasks for the sandbox: goals that are checked as pure functions of (run, time). */
import {
  advanceCluster,
  createRaftCluster,
  createRaftRun,
  MILLISECOND,
  type Microseconds,
  type Run,
  type SimulatedCluster,
  type Transition,
} from '../../engine/sim';
import { figure8Scenario, randomTimeoutConfig } from '../scenarios';
import {
  deposedLeaderGoal,
  overwrittenEntryGoal,
  type SandboxGoalChecker,
  snapshotGoal,
  splitVoteGoal,
  staleReadGoal,
  termsWithoutLeaderGoal,
  twoLeadersGoal,
  unavailabilityGoal,
} from './sandbox-goal-checkers';

export interface SandboxGoalTask {
  /** Identifies the task in links, texts and saved progress. */
  readonly id: string;
  readonly start: { readonly run: Run; readonly time: Microseconds };
  /** The number of steps, of which the last is the goal. */
  readonly steps: number;
  readonly judge: () => SandboxGoalChecker;
}

export interface SandboxGoalProgress {
  /** Which steps have been reached. The last one completes the task. */
  readonly steps: readonly boolean[];
  /** When the goal was reached, or null. */
  readonly doneAt: Microseconds | null;
  /**
   * Why the goal can't be reached in this run, which is either a disabled rule or a crash in a task that forbids
   * crashes. Null if neither applies, or if the goal was already reached.
   */
  readonly blockedBy: 'rules' | 'crash' | null;
}

const runWithClientLoad = (seed: number, interval: number, clients = 1): Run => {
  const config = randomTimeoutConfig(5);
  return createRaftRun(seed, {
    ...config,
    clients: { ...config.clients, count: clients, interval: interval * MILLISECOND },
  });
};

const LIVE = { run: runWithClientLoad(3, 350), time: 300 * MILLISECOND };

/**
 * Figure 8 (a), where S1 is the leader of term 2 and has replicated its entry only to S2. Election timeouts are at
 * least ten seconds, so the reader can choose which server times out.
 */
const FIGURE = {
  run: { ...figure8Scenario.run, actions: figure8Scenario.run.actions.filter(({ at }) => at <= 110 * MILLISECOND) },
  time: 150 * MILLISECOND,
};

export const SANDBOX_GOAL_TASKS: readonly SandboxGoalTask[] = [
  { id: 'two-leaders', start: LIVE, steps: 2, judge: twoLeadersGoal },
  { id: 'split-vote', start: LIVE, steps: 2, judge: splitVoteGoal },
  { id: 'deposed', start: LIVE, steps: 2, judge: deposedLeaderGoal },
  { id: 'unavailable', start: LIVE, steps: 2, judge: unavailabilityGoal },
  { id: 'snapshot', start: LIVE, steps: 3, judge: snapshotGoal },
  { id: 'three-terms', start: LIVE, steps: 3, judge: termsWithoutLeaderGoal },
  {
    id: 'stale-read',
    start: { run: runWithClientLoad(3, 0, 2), time: 300 * MILLISECOND },
    steps: 3,
    judge: staleReadGoal,
  },
  { id: 'overwritten', start: FIGURE, steps: 2, judge: overwrittenEntryGoal },
];

export function findSandboxGoalTask(id: string): SandboxGoalTask | null {
  return SANDBOX_GOAL_TASKS.find((task) => task.id === id) ?? null;
}

/** Follows the user's run as it grows, goes back or changes. */
export interface SandboxGoalTracker {
  /** The task's state in this run at this time. */
  look(run: Run, time: Microseconds): SandboxGoalProgress;
}

/** Creates a tracker that simulates only what's new, unless the run has changed or time has gone back. */
export function createSandboxGoalTracker(task: SandboxGoalTask): SandboxGoalTracker {
  let run: Run | null = null;
  let cluster: SimulatedCluster | null = null;
  let judge = task.judge();
  let doneAt: Microseconds | null = null;
  let broken = false;
  let seen = -1;
  return {
    look: (next, time) => {
      if (next !== run || time < seen || cluster === null) {
        run = next;
        cluster = createRaftCluster(next);
        judge = task.judge();
        doneAt = null;
        broken = false;
      }
      if (doneAt === null && !broken) {
        const now = cluster;
        advanceCluster(now, next, time, (transition: Transition) => {
          // The goals must be reached in correct Raft.
          broken ||= now.options.off.length > 0;
          if (!broken) judge.see(transition, now);
          if (judge.steps().at(-1) === true) doneAt ??= transition.at;
          return doneAt === null && !broken;
        });
      }
      seen = time;
      return { steps: judge.steps(), doneAt, blockedBy: doneAt === null ? blockReason(broken, judge) : null };
    },
  };
}

function blockReason(broken: boolean, judge: SandboxGoalChecker): SandboxGoalProgress['blockedBy'] {
  if (broken) return 'rules';
  return judge.isFailed?.() === true ? 'crash' : null;
}
