import { expect, it } from 'vitest';
import { minutesOf, TOUR_PARTS } from '../activities/chapter/tour-parts';
import { findChallenge } from './challenges';
import { parseWorksheet, serializeWorksheet } from './challenges/worksheet-items';
import { findPuzzle } from './puzzles';
import { SYLLABI, type SyllabusItem } from './syllabi';

const parts = await TOUR_PARTS.load('en');
const keys = parts.map(({ key }) => key);

const isThere = ({ kind, id }: SyllabusItem): boolean => {
  if (kind === 'quiz') return serializeWorksheet(parseWorksheet(id)) === id;
  if (kind === 'part') return keys.includes(id);
  return { challenge: findChallenge, puzzle: findPuzzle }[kind](id) !== null;
};

const partsIn = (items: readonly SyllabusItem[]) => items.flatMap(({ kind, id }) => (kind === 'part' ? id : []));

it('a course names only what exists', () => {
  const items = [...SYLLABI.lecture, ...SYLLABI.weeks];
  expect(items.filter((item) => !isThere(item))).toEqual([]);
});

it('the two weeks have every part in its order, and challenges, puzzles and quizzes', () => {
  expect(partsIn(SYLLABI.weeks)).toEqual(keys);
  expect(new Set(SYLLABI.weeks.map(({ kind }) => kind)).size).toBe(4);
});

it('the lecture of 90 minutes fills them, and has the consistency check and Figure 8', () => {
  const [minutes, chosen] = [90, partsIn(SYLLABI.lecture)];
  const planned = minutesOf(parts.filter(({ key }) => chosen.includes(key)));
  expect(planned).toBeLessThanOrEqual(minutes);
  expect(planned).toBeGreaterThanOrEqual(0.9 * minutes);
  expect(chosen).toEqual(expect.arrayContaining(['tour-2/append', 'tour-2/on-majority']));
});
