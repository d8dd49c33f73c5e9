import type { Lesson } from '../engine/scenario-text';
import { type ContinuedRun, continueRun } from '../engine/scenario-text/compile-scenario';
import type { Microseconds, Run } from '../engine/sim';
import { stepsOfLesson } from './scenario-steps';
import type { Story } from './step';

const USUAL_TIMES = ['delay 10-20 ms', 'heartbeat 75 ms', 'timeout 150-300 ms'];

/** A story has fixed times and no no-op. Without one, a new leader would not apply the last word. */
function release(story: Run, time: Microseconds) {
  const action = { type: 'setOptions', options: { ...story.config.options, noop: true } } as const;
  const now = Math.floor(time) + 1;
  const actions = [...story.actions.filter(({ at }) => at < now), { at: now, action }];
  let freed: ContinuedRun = { run: { ...story, actions, text: undefined }, end: now };
  for (const line of USUAL_TIMES) {
    const next = continueRun(freed.run, freed.end, line);
    if (next.ok) freed = next.value;
  }
  return { run: freed.run, time: freed.end };
}

/** @param id of a tour */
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
