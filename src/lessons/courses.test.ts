import { expect, it } from 'vitest';
import { findChallenge } from './challenges';
import { findSandboxGoalTask } from './challenges/sandbox-tasks';
import { parseWorksheet, serializeWorksheet } from './challenges/worksheet-items';
import { findChapter } from './chapters';
import { COURSES, type CourseItem } from './courses';

const isThere = ({ kind, id }: CourseItem): boolean => {
  if (kind === 'quiz') return serializeWorksheet(parseWorksheet(id)) === id;
  return { chapter: findChapter, challenge: findChallenge, task: findSandboxGoalTask }[kind](id) !== null;
};

it('a course names only what exists, has a quiz and a task, and the lecture takes 90 minutes', () => {
  for (const items of Object.values(COURSES)) {
    expect(items.filter((item) => !isThere(item))).toEqual([]);
    expect(new Set(items.map(({ kind }) => kind)).size).toBe(4);
  }
  expect(COURSES.lecture.reduce((sum, { when }) => sum + when, 0)).toBe(90);
});
