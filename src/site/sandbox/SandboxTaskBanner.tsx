import { useEffect, useState } from 'react';
import { changeChallengeProgress } from '../../activities/progress/challenge-record';
import {
  loadSandboxTasks,
  progressWithCompletedTask,
  type SandboxGoalProgress,
  type SandboxGoalTask,
  type SandboxGoalTracker,
} from '../../content/challenges';
import type { Run } from '../../engine/sim';
import { CHALLENGE_LIST_TEXTS, type ChallengeListTexts, formatInstant, useLocalizedResource } from '../../i18n';
import { useAppStore } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';
import { Icon } from '../../ui';
import { CopyLink } from '../../views/CopyLink';

export interface SandboxTaskBannerProps {
  readonly id: string;
}

/** The banner above the sandbox, with the task and the run's progress. Once it's done, the reader can copy a link. */
export function SandboxTaskBanner({ id }: SandboxTaskBannerProps) {
  const tasks = useTasks();
  const contents = useLocalizedResource(CHALLENGE_LIST_TEXTS).data;
  const task = tasks?.findSandboxGoalTask(id) ?? null;
  if (tasks === null || task === null || contents === undefined) return <div className="task-bar" />;
  return <Bar key={id} task={task} createWatcher={tasks.createSandboxGoalTracker} contents={contents} />;
}

interface BarProps {
  readonly task: SandboxGoalTask;
  readonly createWatcher: (task: SandboxGoalTask) => SandboxGoalTracker;
  readonly contents: ChallengeListTexts;
}

function Bar({ task, createWatcher, contents }: BarProps) {
  const store = useAppStore();
  const words = contents.tasks[task.id as keyof typeof contents.tasks];
  const [watcher] = useState(() => createWatcher(task));
  const state = useTaskState(task, watcher);
  return (
    <section className="task-bar" aria-label={contents.task.label}>
      <p className="task-bar__goal">
        <strong>{words.title}</strong>
        <span>{words.goal}</span>
      </p>
      <ul className="task-bar__steps flow">
        {words.steps.map((text, i) => (
          <li key={text} className={state.steps[i] ? 'is-reached' : ''}>
            <span className="unseen">{contents.task.step(text, state.steps[i])}</span>
            <span className="task-bar__mark" aria-hidden="true">
              {state.steps[i] ? <Icon name="check" size={12} /> : null}
            </span>
            <span aria-hidden="true">{text}</span>
          </li>
        ))}
      </ul>
      <div className="task-bar__end" role="status">
        {state.blockedBy === null ? null : <p>{contents.task.spoilt[state.blockedBy]}</p>}
        {state.doneAt === null ? null : <strong>{contents.task.reached(formatInstant(state.doneAt))}</strong>}
        {state.doneAt === null ? null : (
          <CopyLink
            text={contents.task.copy}
            copied={contents.task.copied}
            address={() => store.link()}
            onRefused={() => store.showPanel('share')}
          />
        )}
      </div>
    </section>
  );
}

/** The task's progress at the play head. When it is done, saves the link to the run. */
function useTaskState(task: SandboxGoalTask, watcher: SandboxGoalTracker): SandboxGoalProgress {
  const store = useAppStore();
  const [state, setState] = useState(() => watcher.look(store.getState().session.run as Run, store.time()));
  useEffect(() => {
    const look = () => {
      const next = watcher.look(store.getState().session.run as Run, store.time());
      setState((before) => (shallowEqual(before, next) ? before : next));
    };
    look();
    return store.subscribeTransition(look);
  }, [store, watcher]);
  const isDone = state.doneAt !== null;
  useEffect(() => {
    if (!isDone) return;
    const note = (link: string) =>
      changeChallengeProgress((progress) => progressWithCompletedTask(progress, task.id, link));
    // If the link can't be created, the solution isn't saved, but the task still shows as done.
    store.link().then(note, () => undefined);
  }, [isDone, store, task]);
  return state;
}

type Tasks = Awaited<ReturnType<typeof loadSandboxTasks>>;

function useTasks(): Tasks | null {
  const [tasks, setTasks] = useState<Tasks | null>(null);
  useEffect(() => {
    // Ignore a failure, because the sandbox works without the tasks.
    loadSandboxTasks().then(setTasks, () => undefined);
  }, []);
  return tasks;
}
