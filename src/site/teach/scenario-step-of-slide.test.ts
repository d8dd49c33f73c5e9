import { expect, test } from 'vitest';
import { threeSites } from '../../figure/live-cluster';
import { storyOfLesson } from '../../steps/lesson-story';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { scenarioStepOfSlide } from './scenario-step-of-slide';

test('a slide keeps its sites when it becomes a table', () => {
  const lesson = lessonOrThrow(`${threeSites(['Virginia', 'Ohio', 'Oregon'])}\n> Go.\nelect S1\nwrite x=1`);
  const slide = { ...storyOfLesson(lesson).steps.at(-1)!, name: 'Go.', notes: '' };
  const step = scenarioStepOfSlide({ type: 'scenario', text: lesson.text }, slide);
  expect(lessonOrThrow(step!.text).scenes[0].run.config.sites).toEqual(lesson.scenes[0].run.config.sites);
});
