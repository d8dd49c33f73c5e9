import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createLecture, type Lecture, lectureToJson } from '../../engine/share/lecture-file';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { presentLectureFile } from './present-lecture-file';

const lectureOf = (title: string): Lecture => createLecture('Monday', [{ type: 'text', title }]);
const [FILE, EDITED] = [lectureOf('Why Raft?'), lectureOf('Why replicate?')];

beforeEach(() => localStorage.clear());
afterEach(() => {
  vi.unstubAllGlobals();
  localStorage.clear();
  window.history.replaceState(null, '', '#');
});

async function present(file: Lecture) {
  vi.stubGlobal('fetch', async () => new Response(lectureToJson(file)));
  await presentLectureFile('key');
  const id = new URLSearchParams(window.location.hash).get('id') ?? '';
  const all = getSavedLectureStore().refresh();
  return { id, lecture: all.find((saved) => saved.id === id)?.lecture, count: all.length };
}

test.each([
  ['is new to this browser', () => undefined],
  ['was saved from this browser', () => getSavedLectureStore().add(FILE)],
])('the link to a file that %s presents the instructor’s edits the second time', async (_, prepare) => {
  prepare();
  const { id } = await present(FILE);
  getSavedLectureStore().change(id, () => EDITED);
  expect(await present(FILE)).toEqual({ id, lecture: EDITED, count: 1 });
});

test('a file that has changed is presented as it is, and the edited lecture is kept', async () => {
  getSavedLectureStore().change((await present(FILE)).id, () => EDITED);
  expect(await present(lectureOf('Terms'))).toMatchObject({ lecture: lectureOf('Terms'), count: 2 });
});

test('a file whose lecture was deleted is added again', async () => {
  getSavedLectureStore().remove((await present(FILE)).id);
  expect(await present(FILE)).toMatchObject({ lecture: FILE, count: 1 });
});
