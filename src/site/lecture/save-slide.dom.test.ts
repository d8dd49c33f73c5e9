import { afterEach, expect, test } from 'vitest';
import { createLecture, type Lecture } from '../../engine/share/lecture-file';
import {
  moveLectureStep,
  restoreLectureStep,
  withAppendedSteps,
  withEditedLectureStep,
  withoutLectureStep,
} from '../../presenting/lecture-edits';
import { isolateStorySlide } from '../../presenting/plan/slide-edits';
import { createSavedLectureStore } from '../../presenting/saved-lectures';
import { type SlideProblem, saveSlide } from './save-slide';

afterEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

const TEXTS: Lecture = createLecture(
  'Mine',
  ['a', 'b', 'c'].map((caption) => ({ type: 'text', title: '', caption })),
);
const reword = (lecture: Lecture, at: number, caption: string) => withEditedLectureStep(lecture, at, { caption });
const captionsOf = ({ steps }: Lecture) => steps.map(({ caption }) => caption).join('');
const stored = () =>
  createSavedLectureStore(localStorage)
    .getState()
    .map(({ lecture }) => captionsOf(lecture));

/** This tab presents `original`, and then another tab saves `theirs`. Returns a function that rewords a slide here. */
function afterOtherTab(original: Lecture, theirs: Lecture, isolated = { lecture: original, at: 1 }) {
  const shelf = createSavedLectureStore(localStorage);
  const id = shelf.add(original);
  createSavedLectureStore(localStorage).change(id, () => theirs);
  const apply = ({ lecture, at }: typeof isolated) => ({ lecture: reword(lecture, at, 'B'), at });
  return (accepted?: SlideProblem) =>
    saveSlide(
      { id, original, isolated, language: 'en', apply, replaces: { caption: true, notes: false }, accepted },
      shelf,
    );
}

test.each([
  ['ABC', reword(reword(TEXTS, 0, 'A'), 2, 'C')],
  ['Bc', withoutLectureStep(TEXTS, 0)],
  ['caB', moveLectureStep(TEXTS, 2, 0)],
])('an edit applies to what another tab saved: %s', async (expected, theirs) => {
  await afterOtherTab(TEXTS, theirs)();
  expect(stored()).toEqual([expected]);
});

test('an edit goes into the copy that the other window saved while the dialog was open', async () => {
  const shelf = createSavedLectureStore(localStorage);
  const theirs = reword(TEXTS, 0, 'A');
  const id = shelf.add(theirs);
  const isolated = { lecture: TEXTS, at: 1 };
  const apply = ({ lecture, at }: typeof isolated) => ({ lecture: reword(lecture, at, 'B'), at });
  await saveSlide({ original: TEXTS, id, isolated, language: 'en', apply }, shelf);
  expect(stored()).toEqual(['ABc']);
});

test('an edit finds the second of two identical slides after another tab has removed the first', async () => {
  const twins = createLecture('Mine', [TEXTS.steps[0], TEXTS.steps[0], TEXTS.steps[2]]);
  await afterOtherTab(twins, withoutLectureStep(twins, 0))();
  expect(stored()).toEqual(['Bc']);
});

test('a slide is found after another tab has split its part', async () => {
  const original: Lecture = createLecture('Tour', [{ type: 'part', chapter: 'tour', cue: 'leader' }]);
  const isolated = (await isolateStorySlide(original, 'leader', 'en'))!;
  await afterOtherTab(original, reword(isolated.lecture, isolated.at - 1, 'A'), isolated)();
  expect(stored()).toEqual(['AB']);
});

test.each([
  [{ type: 'reworded', caption: 'X', notes: '' }, reword(TEXTS, 1, 'X'), ['aBc']],
  [{ type: 'gone' }, withoutLectureStep(TEXTS, 1), ['aBc', 'ac']],
] as const)('the conflict %j is reported before anything is saved', async (problem, theirs, expected) => {
  const save = afterOtherTab(TEXTS, theirs);
  expect(await save()).toEqual(problem);
  expect(stored()).toEqual([captionsOf(theirs)]);
  await save(problem);
  expect(stored()).toEqual(expected);
});

test('an edit of one edition goes into the copy of another, and reports the notes that it would overwrite', async () => {
  const copyOf = (chapter: string): Lecture => createLecture('Mine', [{ type: 'part', chapter, cue: 'tour-ready' }]);
  const [isolated, old] = await Promise.all(
    ['45-minutes-core', '45-minutes-short'].map(async (id) => (await isolateStorySlide(copyOf(id), 'tour-log', 'en'))!),
  );
  const withNotes =
    (notes: string) =>
    ({ lecture, at }: typeof old) => ({ lecture: withEditedLectureStep(lecture, at, { notes }), at });
  const shelf = createSavedLectureStore(localStorage);
  const original = copyOf('45-minutes-core');
  const edit = {
    id: shelf.add(withNotes('Old')(old).lecture, '45-minutes-short'),
    original,
    origin: '45-minutes-core',
    isolated,
    language: 'en',
    apply: withNotes('New'),
    replaces: { caption: false, notes: true },
  } as const;
  const problem = { type: 'reworded', caption: '', notes: 'Old' } as const;
  expect(await saveSlide(edit, shelf)).toEqual(problem);
  await saveSlide({ ...edit, accepted: problem }, shelf);
  expect(shelf.refresh()).toMatchObject([{ origin: '45-minutes-short', lecture: withNotes('New')(old).lecture }]);
});

test.each([0, 1, 2])('undoing the removal of slide %i restores its time and keeps later edits', (at) => {
  const steps = ['a', 'b', 'c'].map((cue) => ({ type: 'chapter', chapter: 'tour', cue }) as const);
  const before = withEditedLectureStep(createLecture('Mine', steps), at, { minutes: 5 });
  const added = withAppendedSteps(before, TEXTS.steps).steps.slice(3);
  const edit = (lecture: Lecture) => ({ name: 'Renamed', steps: [...added, ...lecture.steps] });
  expect(restoreLectureStep(before, at, edit(withoutLectureStep(before, at)))).toEqual({
    lecture: edit(before),
    at: at + 3,
  });
});
