import { describe, expect, test } from 'vitest';
import { createRaftRun, defaultRunConfig, type Run, withRecordedAction } from '../sim';
import { parseRunLinkError } from './link-errors';
import { formatLinkTime, parseLinkTime } from './link-time-format';
import { linkFragmentOf, runFromText } from './parse-run-text';
import { runToJson } from './run-json';
import { encodeRun } from './run-link';

const run: Run = withRecordedAction(createRaftRun(4127, defaultRunConfig(7)), 400_001, { type: 'crash', server: 2 });
const code = encodeRun(run);

describe('an instant', () => {
  test('is written as short as possible', () => {
    expect([1_044_000, 1_044_300, 7].map(formatLinkTime)).toEqual(['1044', '1044.3', '0.007']);
  });

  test('is rejected if it is invalid', () => {
    for (const text of ['', '-1', '1e3', 'NaN', '1.2345', '1,5', ' 1', '99999999999', '0x10', '1.']) {
      expect(parseLinkTime(text), text).toBeNull();
    }
    expect(parseLinkTime('1044.3')).toBe(1_044_300);
  });
});

describe('a run can be read from', () => {
  test.each([
    ['its JSON', runToJson(run), null],
    ['JSON on many lines', `\n${JSON.stringify(run, null, 2)}\n`, null],
    ['a whole address', `https://example.org/a/?b#run=${code}&t=1044.3`, 1_044_300],
    ['an address of this page', `http://127.0.0.1:5173/#t=12&run=${code}`, 12_000],
    ['the part from # on, with the end of its line', `#run=${code}&t=0\n`, 0],
    ['the fields alone', `run=${code}`, null],
    ['JSON with a byte order mark', `\uFEFF${runToJson(run)}`, null],
    ['a link that a mail broke', `https://example.org/#run=${code.slice(0, 9)}\r\n${code.slice(9)}&t=5`, 5000],
    ['one that was quoted, too', `> <https://example.org/\n> #run=${code}&t=\n> 5>`, 5000],
    ['a link at the end of a sentence', `https://example.org/#run=${code}&t=1044.3.`, 1_044_300],
    ['a link in brackets', `(https://example.org/#run=${code}).`, null],
    ['a link in Chinese punctuation', `「#run=${code}」。`, null],
  ])('%s', (_, text, time) => {
    expect(runFromText(text)).toEqual({ ok: true, value: { run, time } });
  });
});

describe('text without a run is reported by its problem', () => {
  test.each([
    ['', 'neither'],
    ['hello there', 'neither'],
    ['https://example.org/', 'neither'],
    ['#scenario=two-leaders&t=5', 'noRun'],
    ['https://example.org/#', 'noRun'],
    [`#run=${code}&t=soon`, 'noTime'],
    [`#run=${code.slice(0, -1)}`, 'damaged'],
    ['#run=<b>', 'notALink'],
    ['{"version":1', 'notJson'],
    ['[1]', 'invalid'],
    ['{"version":99}', 'newer'],
    ['{"v":"raft-trace/1","kind":"header"}\n{"t":1}', 'trace'],
    [`#run=${'A'.repeat(210_000)}`, 'tooLong'],
    ['A'.repeat(8_000_001), 'tooLong'],
  ])('%#: %.20s', (text, expected) => {
    const found = runFromText(text);
    expect(found.ok ? 'opens' : parseRunLinkError(found.error).code).toBe(expected);
  });

  test('including the name of the invalid field', () => {
    const found = runFromText(runToJson({ ...run, seed: -1 }));
    expect(found).toEqual({ ok: false, error: 'seed must be between 0 and 4294967295' });
  });
});

test('fields of a link are distinguished from other text with #', () => {
  expect(linkFragmentOf('https://example.org/#scenario=figure-8&t=1')).toBe('scenario=figure-8&t=1');
  expect(linkFragmentOf('{"key":"#run="}')).toBeNull();
  expect(linkFragmentOf('see #run=abc')).toBeNull();
  expect(linkFragmentOf('see\n#run=abc and more')).toBeNull();
  expect(linkFragmentOf('#!/bin/sh\nls')).toBeNull();
});

test.each(['https://example.org/#run=', '#t=5&run=', 'run='])(
  'a link past the limit is called too long: %s',
  (start) => {
    for (const length of [250_000, 500_000])
      expect(runFromText(`${start}${'A'.repeat(length)}\n`)).toEqual({
        ok: false,
        error: 'This is too long to be a run.',
      });
  },
);
