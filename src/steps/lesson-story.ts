import type { Lesson } from '../engine/scenario-text';
import { type Action, defaultRunConfig, type Microseconds, type Run } from '../engine/sim';
import { stepsOfLesson } from './scenario-steps';
import type { Story } from './step';

/**
 * The actions that restore the default latency and timeouts, which a lesson fixes only to script its events. There are
 * none if the scene sets a range of timeouts, because then it's about timing and keeps its settings.
 */
export function usualTimes({ servers }: Run['config'], past: readonly Action[]): Action[] {
  const timeout = past.findLast((action) => action.type === 'setElectionTimeout')?.timeout;
  if (timeout !== undefined && timeout.min < timeout.max) return [];
  const { network: quality, timing } = defaultRunConfig(servers);
  const range = { min: timing.electionMin, max: timing.electionMax };
  const own = past.flatMap((action): Action | [] => {
    if (action.type === 'setLink') return { ...action, quality };
    return action.type === 'setElectionTimeout' ? { ...action, timeout: range } : [];
  });
  const distinct = new Map(own.map((action) => [JSON.stringify(action), action]));
  return [{ type: 'setNetwork', quality }, { type: 'setTiming', timing }, ...distinct.values()];
}

/**
 * Prepares a lesson's run for the reader to take over. This lets the timers run, and turns on the no-op entry, without
 * which a new leader wouldn't apply the last write.
 */
function release(story: Run, time: Microseconds) {
  const now = Math.floor(time);
  const past = story.actions.filter(({ at }) => at <= now);
  const done = past.map(({ action }) => action);
  const { options } = done.findLast((action) => action.type === 'setOptions') ?? story.config;
  const changes: Action[] = [
    { type: 'setOptions', options: { ...options, noop: true } },
    ...usualTimes(story.config, done),
  ];
  // A new pause of the timers (a timer stop) starts a microsecond from now, because a timer may fire right now. It must
  // be at least 1 microsecond long.
  const end = now + Math.max(2, changes.length);
  const actions = [...past, ...changes.map((action, i) => ({ at: now + 1 + i, action }))];
  const stops = story.config.timerStops ?? [];
  // Make the last timer stop cover these changes, because any action after it counts as the reader's instead of the
  // lesson's.
  const open = stops.find(({ from, to }) => from <= now && now <= to);
  const timerStops = [...stops.filter(({ to }) => to < now), { from: open?.from ?? now + 1, to: end }];
  return { run: { ...story, config: { ...story.config, timerStops }, actions, text: undefined }, time: end };
}

/** @param id the tour's ID, or null for a user-written lesson */
export const storyOfLesson = (lesson: Lesson, id: string | null = null): Story => ({
  id,
  title: lesson.title ?? '',
  steps: stepsOfLesson(lesson),
  lesson: {
    text: lesson.text,
    stepsWith: (word) => stepsOfLesson(lesson, { word }),
    release: (run, time) => release(run as Run, time),
  },
});
