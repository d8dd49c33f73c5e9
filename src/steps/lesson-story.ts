import type { Lesson } from '../engine/scenario-text';
import { continueRun } from '../engine/scenario-text/compile-scenario';
import type { Run } from '../engine/sim';
import { stepsOfLesson } from './scenario-steps';
import type { Story } from './step';

/** @param id of a tour */
export const storyOfLesson = (lesson: Lesson, id: string | null = null): Story => ({
  id,
  title: lesson.title ?? '',
  steps: stepsOfLesson(lesson),
  lesson: {
    text: lesson.text,
    stepsWith: (word) => stepsOfLesson(lesson, { word }),
    // A story's timers stand still, and are not random.
    release: (run, time) => {
      const freed = continueRun(run as Run, time, 'timeout 150-300 ms');
      const { run: free, end } = freed.ok ? freed.value : { run, end: time };
      return { run: { ...free, text: undefined }, time: end };
    },
  },
});
