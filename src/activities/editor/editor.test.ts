import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  beginsAsScenario,
  initialStatesOf,
  type LogTable,
  parseScenario,
  printTable,
} from '../../engine/scenario-text';
import { completionsOf } from './completions';
import { isOnlyTable, placeOfLine, previewOf, stepIndexOfLine, tableAtStep } from './preview';
import { withEntryAdded, withEntryTerm, withLeader, withLogCut, withoutUsualTerms, withRow } from './table-edits';

function tableOf(text: string): LogTable {
  const parsed = parseScenario(text);
  if (!parsed.ok) throw new Error(parsed.error.type);
  return parsed.value.table;
}

const printed = (table: LogTable) => printTable(table).replaceAll('\n', ' / ');

describe('a click', () => {
  const table = tableOf('S1: 1 1:x←1 2 / S2: 1 / S3: 1 1 3 |, leader, term 4');

  test('gives a follower the next entry of its leader, and a leader one of its term', () => {
    expect(printed(withEntryAdded(withEntryAdded(table, 1), 1))).toContain('S2: 1 1 3 /');
    expect(printed(withEntryAdded(table, 2))).toContain('S3: 1 1 3 | 4, leader');
    expect(printed(withEntryAdded(table, 0))).toContain('S1: 1 1:x←1 2 2 /');
  });

  test('moves the neighbors of a term, the bar and the term of the server as far as it must', () => {
    expect(printed(withEntryTerm(table, 2, 1, 5))).toContain('S3: 1 5 5 |, leader, term 5');
    expect(printed(withLogCut(table, 2, 1))).toContain('S3: 1 |, leader');
  });

  test('always leaves a table that reads as it is printed', async () => {
    const edit = fc.tuple(fc.nat(5), fc.nat(2), fc.nat(4), fc.integer({ min: 1, max: 6 }));
    await fc.assert(
      fc.property(fc.array(edit, { maxLength: 12 }), (edits) => {
        let now = table;
        for (const [kind, row, column, term] of edits) {
          now = [
            withEntryAdded(now, row),
            withEntryTerm(now, row, column, term),
            withLogCut(now, row, column),
            withLeader(now, column > 3 ? null : row),
            withRow(now, row, { committed: column }),
            withRow(now, row, { term }),
          ][kind];
          expect(tableOf(printTable(now))).toEqual(now);
          expect(initialStatesOf(withoutUsualTerms(now))).toEqual(initialStatesOf(now));
        }
      }),
    );
  });
});

describe('the preview', () => {
  const text = 'S1: 1\nS2: 2\nS3: 2\ncrash S3\n> S2 wins.\nelect S2\n> S1 does not.\nelect S1 by S3';

  test('shows the table first, and what happens before a line that cannot be done', () => {
    const { preview, error } = previewOf(text);
    expect(error).toMatchObject({ line: 8, type: 'cannotWin' });
    const steps = preview?.steps ?? [];
    expect(steps.map(({ id }) => id)).toEqual(['table', '0', '1', '2']);
    expect([1, 3, 4, 6, 8].map((line) => stepIndexOfLine(steps, line))).toEqual([0, 0, 1, 2, 3]);
  });

  test('asks about the typed table at the start, and about the cluster later', () => {
    const { preview } = previewOf(text);
    if (preview === null) throw new Error('no preview');
    const { table } = preview.lesson.scenes[0];
    expect(tableAtStep(preview.steps[0])).toBe(table);
    expect(tableAtStep(preview.steps[2])).toMatchObject({
      rows: [{ term: 3 }, { leader: true }, { down: true }],
    });
  });

  test('has no picture of a text that cannot be read', () => {
    expect(previewOf('S1: 2 1\nS2: 1\nS3: 1')).toMatchObject({ preview: null, error: { line: 1 } });
  });
});

test('completion knows the servers, and leaves finished lines and sentences alone', () => {
  const names = ['A', 'B', 'C'];
  expect(completionsOf('B ti', names)).toEqual({ from: 0, options: ['B times out'] });
  expect(completionsOf('A: 1 2, le', names)).toEqual({ from: 8, options: ['leader'] });
  expect(completionsOf('A times out, only to n', names).options).toEqual(['only to nobody']);
  expect(completionsOf('B超', names, 'zh').options).toEqual(['B 超时']);
  expect(completionsOf('A 超时，谁', names, 'zh')).toEqual({ from: 5, options: ['谁也收不到'] });
  expect(completionsOf('B ti', names, 'zh').options).toEqual(['B times out']);
  for (const line of ['heal', 'elect A', '> A', 'A: 1']) expect(completionsOf(line, names).options).toEqual([]);
});

test.each([
  ['S1: 3 / S2: 3 3 4 / S3: 3 3 5', true],
  ['# Faulty\nS1: 2 1\nS2: 1\nS3: 1\nS1 flies', true],
  ['index\t1\t2\nA\t1\t1\nB\t1', true],
  ['S1 sends RequestVote to S2\nS2 times out', false],
  ['Jan 12 10:00:00 host etcd[1]: 1 became leader at term 2\nJan 12 10:00:01 host etcd[1]: ready', false],
  ['Test (2A): initial election ...\n  ... Passed -- 3.1 3 60 16920 0', false],
  ['Hello there', false],
])('%j leads to the editor: %s', (text, leads) => {
  expect(beginsAsScenario(text)).toBe(leads);
});

test('the cursor finds a wrong option and a second case', () => {
  const turn = (word: string) =>
    `servers 3\n> ${word} asks.\nturn S2: Well?\n- [x] Yes\n- [ ] No\nif No: ${word} harms.\ncrash S2\n> ${word} ends.`;
  const steps =
    previewOf(`${turn('One')}\nscene after a miss\n${turn('Two')}\nscene\nservers 3\n> Last.`).preview?.steps ?? [];
  const told = [5, 7, 8, 10, 16, 17, 19]
    .map((line) => placeOfLine(steps, line))
    .map(({ index, step }) => `${index} ${step.sentence.text}`);
  expect(told).toEqual([
    '0 One asks.',
    '1 One harms.',
    '1 One ends.',
    '0 Two asks.',
    '1 Two harms.',
    '1 Two ends.',
    '2 Last.',
  ]);
});

test.each([
  ['# Exam\nS1: 1 1\nS2: 1\nS3:', true],
  ['S1: 1 |, leader\nS2: 1 2, candidate\nS3: 1, down', true],
  ['with no-op\nS1: 1\nS2: 1\nS3: 1', true],
  ['servers 3', false],
  ['S1: 1\nS2: 1\nS3: 1\nS1 times out', false],
  ['S1: 1\nS2: 1\nS3: 1\n> A caption.', false],
])('%j is only a table: %s', (text, expected) => {
  const { preview } = previewOf(text);
  expect(preview && isOnlyTable(preview.lesson)).toBe(expected);
});
