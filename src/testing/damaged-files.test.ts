import { expect, test } from 'vitest';
import { ask } from '../ask';
import { MultiRunRecordingReader } from '../diagnose/recordings';
import { createAnyTraceExporter } from '../engine/protocols/export-any-trace';
import { beginsAsScenario } from '../engine/scenario-text';
import { lectureFromJson, lectureToJson } from '../engine/share/lecture-file';
import { createRaftRun } from '../engine/sim';
import { readRun } from '../index';

const RUN = JSON.stringify(createRaftRun(1), null, 2);
const LECTURE = lectureToJson({ name: 'See https://example.com/#one', steps: [] });
const colored = (text: string) => text.replace(/^.+$/gm, '\x1b[1;32m$&\x1b[0m');

const DAMAGE: readonly (readonly [string, RegExp, (json: string) => string])[] = [
  ['a // comment above', /comment/, (json) => `// From class\n${json}`],
  ['a # comment above', /comment/, (json) => `# From class\n\n${json}`],
  ['a block comment above one line', /comment/, (json) => `/* From\nclass */\n${JSON.stringify(JSON.parse(json))}`],
  ['a comment inside', /comment/, (json) => json.replace(',\n', ', // From class\n')],
  ['a comment below', /comment/, (json) => `${json}\n// From class`],
  ['color codes', /color ?codes/i, colored],
  [
    'a quoted version',
    /remove the quotes around \\?"\d/,
    (json) => json.replace(/"version": (\d+)/, '"version": "$1"'),
  ],
];

test.each(DAMAGE)('the error for a file with %s names the cause', (_, cause, damage) => {
  expect(() => readRun(damage(RUN))).toThrow(cause);
  expect(() => ask(damage(RUN))).toThrow(cause);
  expect(beginsAsScenario(damage(RUN))).toBe(false);
  expect(JSON.stringify(lectureFromJson(damage(LECTURE)))).toMatch(cause);
});

test('any quoted number gets the same advice', () => {
  expect(() => readRun(RUN.replace('"seed": 1', '"seed": "1"'))).toThrow('seed must be a number');
  expect(() => readRun('{"version":"8","extra":1}')).toThrow('version must be a number');
});

test('a recording with color codes is read without them', () => {
  const lines: string[] = [];
  createAnyTraceExporter(createRaftRun(1), (line) => lines.push(line))(400_000);
  const [plain, tinted] = [lines.join('\n'), colored(lines.join('\n'))].map((text) => {
    const reader = new MultiRunRecordingReader();
    reader.feed(text);
    return reader.end();
  });
  expect(plain).toMatchObject({ runs: [{ ok: true }], skipped: 0 });
  expect(tinted).toEqual(plain);
});

test('color codes in a scenario are named', () => {
  const text = colored('S1: 1 1\nS2: 1\nS3: 1\nelect S1');
  expect(beginsAsScenario(text)).toBe(true);
  expect(() => readRun(text)).toThrow(/^Line 1: .*color codes/);
});
