import { expect, test } from 'vitest';
import { jsonErrorPosition } from './json-error-position';
import { lectureFromJson } from './lecture-file';
import { parseRunLinkError } from './link-errors';
import { runFromJson } from './run-json';

test.each([
  ['a trailing comma in an object', '{\n  "seed": 1,\n}', 2, 12],
  ['a trailing comma in a list', '{"actions": [{}, [], -1.5e3, null,]}', 1, 34],
  ['a missing comma', '{"seed": 1\r\n "version": 1}', 2, 2],
  ['a key without quotes', '{seed: 1}', 1, 2],
  ['single quotes', `{"text": 'a'}`, 1, 10],
  ['a string that never ends', '{"text": "a\\"b}', 1, 10],
  ['the wrong bracket', '{"actions": [1}', 1, 15],
  ['text after the end', '{}\n\n{}', 3, 1],
  ['a file that is cut short', '{"version":1\n', 1, 13],
])('the position of %s', (_, text, line, column) => {
  expect(jsonErrorPosition(text)).toEqual({ line, column });
});

test('a run and a lecture that are not JSON say where', () => {
  const text = '{\n  "version": 1,\n}';
  const run = runFromJson(text);
  expect(!run.ok && parseRunLinkError(run.error)).toEqual({
    code: 'notJson',
    detail: 'This is not JSON. Check line 2, column 15.',
    position: { line: 2, column: 15 },
  });
  expect(lectureFromJson(text)).toMatchObject({ fault: { code: 'notJson', position: { line: 2, column: 15 } } });
});

test('a null in place of a string is named', () => {
  expect(runFromJson('{"version": 4, "seed": 1, "text": null}')).toEqual({
    ok: false,
    error: expect.stringContaining('text must be a string, not null'),
  });
});
