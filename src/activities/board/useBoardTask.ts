/** Runs one of the board's searches in a worker. */
import { useEffect, useState } from 'react';
import type { BOARD_TASKS } from '../../engine/board/search/board-tasks';
import type { RunningJob, WorkerPool } from '../../workers';
import type { WorkerTaskInput, WorkerTaskOutput, WorkerTaskProgress } from '../../workers/task-registry';

type BoardTask = keyof typeof BOARD_TASKS;

export interface TaskState<N extends BoardTask> {
  readonly progress?: WorkerTaskProgress<N>;
  readonly output?: WorkerTaskOutput<N>;
  /** Whether the search failed, for example because its code didn't load. */
  readonly hasFailed?: boolean;
}

let pool: WorkerPool | undefined;

/**
 * Runs a search, and cancels it if the input changes.
 *
 * @param input null runs no search
 * @param waitMs the delay before the search starts, for an input that changes with every keystroke
 */
export function useBoardTask<N extends BoardTask>(task: N, input: WorkerTaskInput<N> | null, waitMs = 0): TaskState<N> {
  const asked = input && JSON.stringify(input);
  const [latest, setLatest] = useState<{ readonly asked: string; readonly state: TaskState<N> } | null>(null);
  useEffect(() => {
    if (asked === null) return;
    let job: RunningJob<WorkerTaskOutput<N>> | undefined;
    let isOver = false;
    const report = (state: TaskState<N>) => isOver || setLatest({ asked, state });
    const search = async () => {
      const { createBoardPool } = await import('../../workers/board-pool');
      if (isOver) return;
      pool ??= createBoardPool();
      job = pool.start(task, [JSON.parse(asked)], { watch: (progress) => progress && report({ progress }) });
      report({ output: (await job.result)[0] });
    };
    const timer = setTimeout(() => search().catch(() => report({ hasFailed: true })), waitMs);
    return () => {
      isOver = true;
      clearTimeout(timer);
      job?.cancel();
      setLatest(null);
    };
  }, [task, asked, waitMs]);
  return latest?.asked === asked ? latest.state : {};
}
