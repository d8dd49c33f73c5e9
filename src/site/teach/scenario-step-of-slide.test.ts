import { expect, test } from 'vitest';
import { frameAt } from '../../engine/trace/frame-at';
import { threeSites } from '../../figure/live-cluster';
import { storyOfLesson } from '../../steps/lesson-story';
import { traceOfStep } from '../../steps/step-stage';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { scenarioStepOfSlide } from './scenario-step-of-slide';

test('a slide keeps its sites when it becomes a table', () => {
  const lesson = lessonOrThrow(`${threeSites(['Virginia', 'Ohio', 'Oregon'])}\n> Go.\nelect S1\nwrite x=1`);
  const slide = { ...storyOfLesson(lesson).steps.at(-1)!, name: 'Go.', notes: '' };
  const step = scenarioStepOfSlide({ type: 'scenario', text: lesson.text }, slide);
  expect(lessonOrThrow(step!.text).scenes[0].run.config.sites).toEqual(lesson.scenes[0].run.config.sites);
});

test('a slide keeps its partition, its candidate, and its paused server', () => {
  const lastSlideOf = (text: string) => ({ ...storyOfLesson(lessonOrThrow(text)).steps.at(-1)!, name: '', notes: '' });
  const stateOf = (slide: ReturnType<typeof lastSlideOf>) => {
    const { servers, network } = frameAt(traceOfStep(slide), slide.time);
    return [network.groups, servers.map(({ role, term, status, votedFor }) => [role, term, status, votedFor])];
  };
  const text = 'servers 5\n> Go.\nelect S1\nwrite x=1\ncut S1 S2 S3 | S4 S5\nS4 times out\npause S2';
  const slide = lastSlideOf(text);
  expect(String(stateOf(slide))).toContain('candidate');
  expect(stateOf(lastSlideOf(scenarioStepOfSlide({ type: 'scenario', text }, slide)!.text))).toEqual(stateOf(slide));
});
