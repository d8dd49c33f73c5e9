import { expect, test } from 'vitest';
import { loadTour } from '../../activities/chapter/load-lesson';
import { storyOfRun } from '../../activities/chapter/typed-lesson';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { compileLesson } from '../../engine/scenario-text';
import { storyOfLesson } from '../../steps/lesson-story';
import { planOfStory } from '../plan/story-plan';
import { readerAddressOf } from './step-address';

async function slidesOf(text: string) {
  const lesson = compileLesson(text);
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.error));
  return (await planOfStory(storyOfLesson(lesson.value), 'en', '')).steps;
}

function opened(address: string | null) {
  const fields = new URLSearchParams(address?.slice(1));
  const run = decodeAnyRun(fields.get('run') ?? '');
  const story = run.ok ? storyOfRun(run.value) : null;
  return { text: story?.lesson?.text, step: story?.steps.find(({ id }) => id === fields.get('cue')) };
}

test('a step of a tour is named by its tour', async () => {
  const { steps } = await planOfStory(await loadTour('en', 'tour-2'), 'en', '');
  expect(readerAddressOf(steps[1], 100)).toBe('#story=tour-2&cue=index');
});

test('a short lesson is whole, without its notes', async () => {
  const steps = await slidesOf('servers 3\n> One\nnote secret\nscene\nservers 5\n> Two');
  const { text, step } = opened(readerAddressOf(steps[1], 1400));
  expect([step?.sentence.text, text?.includes('One'), text?.includes('secret')]).toEqual(['Two', true, false]);
});

test.each([
  ['en', 'tour-2', 'index'],
  ['zh-CN', 'tour-2', 'figure-8'],
  ['zh-CN', 'tour', 'calm'],
  ['en', 'tour', 'end'],
])('of an edited tour, the scene of the step is enough: %s %s %s', async (language, tour, id) => {
  const steps = await slidesOf((await loadTour(language, tour)).lesson?.text ?? '');
  const slide = steps[steps.findIndex((one) => one.id === id)];
  const { step } = opened(readerAddressOf(slide, 1440));
  expect([step?.sentence, step?.time]).toEqual([slide.sentence, slide.time]);
});
