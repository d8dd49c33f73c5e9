import { describe, expect, test } from 'vitest';
import { createLecture, LECTURE_LIMITS, lectureToJson } from '../engine/share/lecture-file';
import { lectureEditorTexts as texts } from '../i18n/en/teaching/lecture-editor';
import storedLectures from '../testing/released/stored-lectures.txt?raw';
import { latestCopyOf, namedCopyOf } from './lecture-copies';
import { createSavedLectureStore, type SavedLecture } from './saved-lectures';

const saved = (id: string, origin: string | null, changed?: number): SavedLecture => ({
  id,
  changed,
  origin,
  lecture: { name: id, steps: [] },
});

test('the latest copy is the one that changed last, whichever edition it came from', () => {
  const all = [
    saved('undated', '45-minutes'),
    saved('full', '45-minutes', 1),
    saved('new', '45-minutes-short', 2),
    saved('own', null, 3),
  ];
  expect(latestCopyOf('45-minutes', all)?.id).toBe('new');
  expect(latestCopyOf('45-minutes', all, true)?.id).toBe('full');
  expect(latestCopyOf('second-lecture', all)).toBeUndefined();
});

describe('a lecture’s origin', () => {
  const partOf = (chapter: string) => ({ type: 'part', chapter, cue: 'title' }) as const;
  const ownSlides = Array.from({ length: 30 }, () => ({ type: 'text', title: 'Mine' }) as const);
  /** Returns a function that opens the same storage again, as a reload does. */
  const browserWith = (stored: string) => {
    let text = stored;
    return () =>
      createSavedLectureStore({
        getItem: () => text,
        setItem: (_, value) => {
          text = value;
        },
      });
  };
  const oldRecordOf = (...chapters: string[]) =>
    JSON.stringify([{ id: 'old', file: lectureToJson(createLecture('', chapters.map(partOf))) }]);

  test('stays however many slides are added, and borrowing a part doesn’t make a copy', () => {
    const open = browserWith('[]');
    const lecture = createLecture('Mine', [partOf('45-minutes-core')]);
    const id = open().add(lecture, '45-minutes-core');
    open().append(id, ownSlides);
    open().change(id, ({ steps }) => createLecture('Renamed', steps));
    open().add(lecture);
    expect(
      open()
        .getState()
        .map(({ origin }) => origin),
    ).toEqual([null, '45-minutes-core']);
  });

  test('is guessed once for a record from a released version', () => {
    const open = browserWith(storedLectures);
    open().append(open().getState()[0].id, ownSlides);
    expect(open().getState()).toMatchObject([{ origin: '45-minutes-short' }]);
  });

  test.each([
    [['45-minutes', '45-minutes', 'tour'], '45-minutes'],
    [['45-minutes-short', '45-minutes', 'tour'], '45-minutes-short'],
    [['45-minutes', 'second-lecture'], null],
    [['tour'], null],
  ])('of an old record with parts of %j is %s', (chapters, origin) => {
    expect(browserWith(oldRecordOf(...chapters))().getState()).toMatchObject([{ origin }]);
  });
});

test('a copy gets an unused name that still fits in a file', () => {
  const nameOf = (name: string) => namedCopyOf({ name, steps: [] }, [saved(texts.copyOf('Raft'), null)], texts).name;
  expect(nameOf('Raft')).toBe(texts.copyOf('Raft', 2));
  expect(nameOf('x'.repeat(LECTURE_LIMITS.name))).toHaveLength(LECTURE_LIMITS.name);
});
