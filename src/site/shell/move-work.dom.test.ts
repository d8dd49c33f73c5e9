import { afterEach, expect, test } from 'vitest';
import { savedTexts } from '../../activities/example/saved-texts';
import { createSavedLectureStore } from '../../presenting/saved-lectures';
import { addWork, savedWork } from './move-work';

afterEach(() => localStorage.clear());

const shelf = () => createSavedLectureStore(localStorage);
const lectures = () =>
  shelf()
    .getState()
    .map(({ lecture }) => lecture.name);

function workOn(name: string): string {
  localStorage.setItem('raftarium.example', `# ${name}`);
  return shelf().add({ name, steps: [] });
}

test('work from both host names ends up together, and what is deleted afterward stays deleted', async () => {
  const id = workOn('localhost');
  localStorage.setItem('raftarium.public-page', 'https://example.org/');
  const work = savedWork();
  localStorage.clear();
  workOn('home');
  expect(await addWork(work)).toBe(true);
  expect(lectures().toSorted()).toEqual(['home', 'localhost']);
  expect(savedTexts().map(({ text }) => text)).toEqual(['# home', '# localhost']);
  expect(localStorage.getItem('raftarium.public-page')).toBe('https://example.org/');
  shelf().remove(id);
  await addWork(work);
  expect(lectures()).toEqual(['home']);
});
