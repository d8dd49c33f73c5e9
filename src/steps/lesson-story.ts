import type { Lesson } from '../engine/scenario-text';
import { stepsOfLesson } from './scenario-steps';
import type { Story } from './step';

/** @param id the tour's ID, or null for a user-written lesson */
export const storyOfLesson = (lesson: Lesson, id: string | null = null): Story => ({
  id,
  title: lesson.title ?? '',
  steps: stepsOfLesson(lesson, { isCustom: id === null }),
  lesson: {
    text: lesson.text,
    stepsWith: (word) => stepsOfLesson(lesson, { word, isCustom: id === null }),
  },
});
