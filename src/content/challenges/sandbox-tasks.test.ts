import { describe, expect, it } from 'vitest';
import { type Action, type Microseconds, type Run, SECOND } from '../../engine/sim';
import { figure8Scenario, type TimedAction, toRecordedActions } from '../scenarios';
import { act, ms } from '../vocabulary';
import { runStateAt, serversExcept, withRaftOptions } from './run-queries';
import {
  createSandboxGoalTracker,
  findSandboxGoalTask,
  SANDBOX_GOAL_TASKS,
  type SandboxGoalTask,
} from './sandbox-tasks';

/** A task's run with extra actions, each timed in milliseconds from the task's start. */
function doing({ start }: SandboxGoalTask, ...steps: TimedAction[]): Run {
  const actions = toRecordedActions(...steps.map(([time, action]): TimedAction => [start.time / 1000 + time, action]));
  return { ...start.run, actions: [...start.run.actions, ...actions] };
}

const leaderOf = ({ start }: SandboxGoalTask): number => runStateAt(start.run, start.time).leaders[0];
const all = (action: (id: number) => Action, time: number): TimedAction[] =>
  serversExcept(5).map((id) => [time, action(id)]);

/** A solution for each task, and its duration in milliseconds. */
const SOLUTIONS: Readonly<Record<string, (task: SandboxGoalTask) => { readonly run: Run; readonly within: number }>> = {
  'two-leaders': (task) => {
    const leader = leaderOf(task);
    const [near, ...others] = serversExcept(5, leader);
    return { run: doing(task, [10, act.partition([leader, near], others)]), within: 1200 };
  },
  'split-vote': (task) => {
    const leader = leaderOf(task);
    const [a, b, c, d] = serversExcept(5, leader);
    const links = [
      act.linkLatency(a, c, 8),
      act.linkLatency(a, d, 20),
      act.linkLatency(b, d, 8),
      act.linkLatency(b, c, 20),
    ];
    const begin = links.map((action): TimedAction => [1, action]);
    return {
      run: doing(task, ...begin, [10, act.crash(leader)], [40, act.expireTimer(a)], [40, act.expireTimer(b)]),
      within: 600,
    };
  },
  deposed: (task) => {
    const [away] = serversExcept(5, leaderOf(task));
    return { run: doing(task, [10, act.isolate(away)], [900, act.rejoin(away)]), within: 1200 };
  },
  unavailable: (task) => ({ run: doing(task, ...all(act.isolate, 10)), within: 2500 }),
  snapshot: (task) => {
    const leader = leaderOf(task);
    const [away] = serversExcept(5, leader);
    return {
      run: doing(
        task,
        [10, act.crash(away)],
        [20, act.put('x', '1', { to: leader })],
        [60, act.put('x', '2', { to: leader })],
        [200, act.compactLog(leader)],
        [260, act.restart(away)],
      ),
      within: 700,
    };
  },
  'three-terms': (task) => ({ run: doing(task, ...all(act.isolate, 10)), within: 3000 }),
  'stale-read': (task) => {
    const leader = leaderOf(task);
    const [away] = serversExcept(5, leader);
    return {
      run: doing(
        task,
        [10, act.put('x', '1', { to: leader })],
        [200, act.isolate(away)],
        [210, act.put('x', '2', { to: leader })],
        [320, act.read('x', 'stale', { to: away })],
      ),
      within: 500,
    };
  },
  overwritten: () => ({ run: figure8Scenario.run, within: 700 }),
};

describe.each(SANDBOX_GOAL_TASKS.map((task) => [task.id, task] as const))('%s', (id, task) => {
  const { run, within } = SOLUTIONS[id](task);
  const until = task.start.time + ms(within);

  it('is completed by its solution, step by step, and remains so', () => {
    const watcher = createSandboxGoalTracker(task);
    let reached = 0;
    for (let time = task.start.time; time <= until; time += ms(25)) {
      const { steps } = watcher.look(run, time);
      const now = steps.filter(Boolean).length;
      expect(steps.slice(0, now).every(Boolean), 'steps come in order').toBe(true);
      expect(now).toBeGreaterThanOrEqual(reached);
      reached = now;
    }
    const state = watcher.look(run, until);
    expect(state.steps).toEqual(Array.from({ length: task.steps }, () => true));
    expect(state.blockedBy).toBeNull();
    expect(state.doneAt).not.toBeNull();
    const { doneAt } = createSandboxGoalTracker(task).look(run, until);
    expect(doneAt).toBe(state.doneAt);
    expect(createSandboxGoalTracker(task).look(run, (doneAt ?? 0) - 1).doneAt).toBeNull();
  });

  it('is not completed at its start, by waiting, or after going back to before the solution', () => {
    const watcher = createSandboxGoalTracker(task);
    expect(watcher.look(run, until).doneAt).not.toBeNull();
    expect(watcher.look(run, task.start.time).doneAt).toBeNull();
    expect(watcher.look(task.start.run, task.start.time).steps).not.toContain(true);
    expect(watcher.look(task.start.run, 8 * SECOND)).toMatchObject({ doneAt: null, blockedBy: null });
  });

  it('is not completed with a rule off', () => {
    const off = withRaftOptions(run, { off: ['noDedup'] });
    expect(createSandboxGoalTracker(task).look(off, until)).toMatchObject({ doneAt: null, blockedBy: 'rules' });
  });
});

it('a crash fails a task that forbids crashes, until it is undone', () => {
  const task = findSandboxGoalTask('deposed');
  if (task === null) throw new Error('the task is missing');
  const watcher = createSandboxGoalTracker(task);
  const crashed = doing(task, [10, act.crash(leaderOf(task))]);
  const after: Microseconds = task.start.time + SECOND;
  expect(watcher.look(crashed, after)).toMatchObject({ doneAt: null, blockedBy: 'crash' });
  expect(watcher.look(task.start.run, after).blockedBy).toBeNull();
});
