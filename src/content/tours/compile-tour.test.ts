import { expect, test } from 'vitest';
import { compileLesson } from '../../engine/scenario-text';
import { tourText } from '../../testing/teaching/tour-helpers';
import { compileTour } from './compile-tour';

test.each(['tour', 'tour-2', 'tour-3'])('%s loses nothing but the text of its runs when it is stored', (id) => {
  const text = tourText(id, 'zh');
  const withoutText = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(withoutText);
    if (value === null || typeof value !== 'object' || Object.getPrototypeOf(value) !== Object.prototype) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, one]) => [
        key,
        one === text || key === 'compiler' ? undefined : withoutText(one),
      ]),
    );
  };
  const lesson = compileLesson(text);
  expect(JSON.parse(JSON.stringify(compileTour(text)))).toEqual({
    ...(withoutText(lesson.ok && lesson.value) as object),
    text,
  });
});

test('a fault anywhere in a tour is reported with its line', () => {
  expect(() => compileTour('# Mine\nservers 3\n> One.\nscene\nservers 3\n> Two.\ncrash S7')).toThrow(
    'Line 7 of “Mine”',
  );
});

test('a tour has no placeholder but the reader’s word, since any other would be shown as typed', () => {
  const texts = import.meta.glob<string>('./*.raft', { query: '?raw', import: 'default', eager: true });
  expect(new Set(Object.values(texts).flatMap((text) => text.match(/\{\w*\}?/g) ?? []))).toEqual(new Set(['{word}']));
});
