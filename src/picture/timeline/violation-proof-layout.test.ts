import { expect, test } from 'vitest';
import { timelineLayout } from './timeline-lanes';
import { violationProofLayout } from './violation-proof-layout';

const layout = timelineLayout(1000, 256, 5, false);
const axis = { from: 1000, to: 2000, left: layout.left, right: layout.right };
const part = (at: number, server: number | null) => ({ at, server });

test('marks are on the lanes of their servers, or on the row of moments for clients, numbered by time', () => {
  const { marks, path } = violationProofLayout([part(1000, 2), part(1500, 5), part(2000, null)], axis, layout);
  expect(marks.map(({ tag, x, y }) => [tag, x, y])).toEqual([
    ['1', layout.left, layout.lanes[1]],
    ['2', (layout.left + layout.right) / 2, layout.lanes[4]],
    ['3', layout.right, layout.marks],
  ]);
  expect(path.match(/[ML]/g)).toEqual(['M', 'L', 'L']);
});

test('parts outside of the window are left out, and the others keep their numbers', () => {
  const { marks, path } = violationProofLayout([part(999, 1), part(1700, 1), part(2001, 2)], axis, layout);
  expect(marks.map(({ tag }) => [tag])).toEqual([['2']]);
  expect(path).toBe('');
});

test('overlapping marks are merged', () => {
  const { marks } = violationProofLayout([part(1500, 1), part(1505, 2), part(1506, 1)], axis, layout);
  expect(marks.map(({ tag, others }) => [tag, others.length])).toEqual([
    ['1, 3', 1],
    ['2', 0],
  ]);
});
