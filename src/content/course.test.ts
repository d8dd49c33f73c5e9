/** The course outline refers only to content that exists, and leaves none out. */
import { expect, test } from 'vitest';
import { CHAPTER_SUBJECTS } from '../store/texts/listed-chapters';
import { CHALLENGES } from './challenges/catalog';
import { CHAPTERS, findChapter } from './chapters/catalog';
import { COURSE, placeAfter, readingMinutesOf } from './course';
import { PUZZLES } from './puzzles';
import { STEP_IDS } from './step-ids';

test.each(COURSE)(
  '$key names its own steps, and steps of its deeper chapter',
  ({ steps, thumbnail, asides, deeper }) => {
    expect(steps).toEqual(expect.arrayContaining([thumbnail[0], ...asides]));
    const [chapter, ...range] = deeper ?? [];
    if (chapter !== undefined) expect(STEP_IDS[chapter].split(' ')).toEqual(expect.arrayContaining(range));
  },
);

test('the first tour has one end, and each later part has its own', () => {
  expect(COURSE.flatMap(({ number, ending }) => (ending ? [] : number))).toEqual([1, 2, 3, 4, 5, 6]);
  expect(COURSE).toHaveLength(19);
});

test('every challenge and every puzzle is offered by a part, or by a chapter of the reference', () => {
  const ofParts = COURSE.flatMap(({ exercises, offered = [], afterAsides = [] }) => [
    ...exercises,
    ...offered,
    ...afterAsides,
  ]);
  const ofChapters = [...CHAPTER_SUBJECTS.running, ...CHAPTER_SUBJECTS.protocols]
    .flatMap((id) => findChapter(id)?.challenges ?? [])
    .map((id) => `challenge/${id}`);
  expect(new Set([...ofParts, ...ofChapters].filter((key) => !key.startsWith('written/')))).toEqual(
    new Set([...CHALLENGES.map(({ id }) => `challenge/${id}`), ...PUZZLES.map(({ id }) => `puzzle/${id}`)]),
  );
});

test('the reference has each listed chapter once', () => {
  expect(Object.values(CHAPTER_SUBJECTS).flat().sort()).toEqual(CHAPTERS.map(({ id }) => id).sort());
});

test('the first tour takes the 15 minutes that its title promises, and the course at most 75', () => {
  expect(readingMinutesOf(COURSE.slice(0, 7))).toBeLessThanOrEqual(15);
  expect(readingMinutesOf(COURSE)).toBeLessThanOrEqual(75);
});

test('more text takes longer to read', () => {
  const [part] = COURSE;
  expect(readingMinutesOf([{ ...part, words: part.words + 900 }])).toBe(readingMinutesOf([part]) + 5);
});

test('each part leads to the very next one, and the last leads to none', () => {
  expect(COURSE.map(placeAfter)).toEqual([...COURSE.slice(1).map(({ key }) => key), undefined]);
});
