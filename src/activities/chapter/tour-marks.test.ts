import { expect, test } from 'vitest';
import { TOURS } from '../../content/tours/catalog';
import { expectGolden } from '../../testing/golden';
import { stillsOfTour } from '../../testing/pictures/chapter-films';
import { formatMarks } from '../../testing/pictures/format-marks';

test.each(TOURS.map(({ id }) => id))('every step of %s keeps its marks', async (tour) => {
  const stills = await stillsOfTour(tour);
  expectGolden(`marks/${tour}`, stills.map(({ id, marks }) => `${id}: ${formatMarks(marks)}`).join('\n'));
});

test('a line of marks tells hues and states apart, but not places', async () => {
  const { marks = [] } = (await stillsOfTour('tour-2')).find(({ id }) => id === 'conflict') ?? {};
  const withEntries = (change: object) =>
    formatMarks(marks.map((mark) => (mark.type === 'entry' ? { ...mark, ...change } : mark)));
  expect(withEntries({ x: 0 })).toBe(formatMarks(marks));
  expect(withEntries({ term: 2 })).not.toBe(formatMarks(marks));
  expect(withEntries({ solid: 0 })).not.toBe(formatMarks(marks));
});
