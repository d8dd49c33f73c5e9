import { expect, test } from 'vitest';
import { wordsOf } from '../../testing/pictures/chapter-films';
import { labelMarks, type Statement } from './label';
import type { TextMark } from './mark-types';
import { sizesFor } from './sizes';

const wordsIn = (width: number, lines: number, text: string, brief?: string) => {
  const statement: Statement = { parts: [{ key: 'words', text, look: 'plain' }], brief };
  const place = { left: 0, right: width, x: 0, y: 0, lines, grows: 'down' } as const;
  return wordsOf(labelMarks(place, [statement], sizesFor({ width: 1200, height: 480 })));
};

test('words that would be cut give way to their brief form', () => {
  const count = 'entry 127 confirmed: 9 of 9';
  expect(wordsIn(400, 1, count, '9 of 9')).toEqual([count]);
  expect(wordsIn(90, 1, count, '9 of 9')).toEqual(['9 of 9']);
  expect(wordsIn(90, 1, count)).toEqual(['entry 127…']);
  expect(wordsIn(40, 2, 'Coordinator', '')).toEqual([]);
});

test('a title and its reason are anchored to the gap between them', () => {
  const parts = ['A title', 'its reason'].map((text) => ({ key: text, text, look: 'fault' }) as const);
  const place = { left: 0, right: 400, x: 200, y: 0, lines: 1, grows: 'both' } as const;
  const marks = labelMarks(place, [{ parts }], sizesFor({ width: 1200, height: 480 })) as TextMark[];
  expect(marks.map(({ anchor }) => anchor)).toEqual(['end', 'start']);
  expect(marks[1].x - marks[0].x).toBeCloseTo(marks[0].font / 2);
});

test('a Chinese label never leaves one character on a line', () => {
  expect(wordsIn(60, 2, '客户端', '')).toEqual(['客户端']);
  expect(wordsIn(40, 2, '客户端', '')).toEqual([]);
  expect(wordsIn(50, 2, '等待回复')).toEqual(['等待', '回复']);
});
