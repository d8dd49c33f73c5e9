import { expect, test } from 'vitest';
import { scenarioErrorTexts as english } from '../../../i18n/en/scenario-text/scenario-errors';
import { compileScenario, isScenarioText, parseScenario, printTable, withTable } from '..';

/** Formats the parsed table on one line, followed by its notes. Returns the error if parsing fails. */
function reading(text: string): string {
  const parsed = parseScenario(text);
  if (!parsed.ok) return english.error(parsed.error);
  const { table, notes } = parsed.value;
  return [printTable(table).replaceAll('\n', ' / '), ...notes.map(({ type, line }) => `${type} ${line}`)].join('; ');
}

const ROWS = 'S1: 1 1 2\nS2: 1 1\nS3: 1';
const READ = 'S1: 1 1 2 / S2: 1 1 / S3: 1';

test.each([
  'S1: 1 1 2 // stale\nS2: 1 1 // term 2\nS3: 1 # slow',
  `LogIndex 1 2 3\n${ROWS}`,
  `log_index: 1 2 3\n${ROWS}`,
  `Position 1 2 3\n${ROWS}`,
  `Entry: 1 2 3\n${ROWS}`,
  `# 1 2 3\n${ROWS}`,
  `${ROWS}\nindex 1 2 3`,
  `日志索引 1 2 3\n${ROWS}`,
  `index 1 2 3\n-----------\n${ROWS}`,
  '• S1: 1, 1, 2\n• S2: 1, 1\n• S3: 1',
  '- S1: 1 1 2\n* S2: 1 1\n+ S3: 1',
  '1. S1: 1 1 2\n2. S2: 1 1\n3) S3: 1',
  '- **S1**: 1 1 2\n- **S2:** `1 1`\n**S3**: 1',
  'S1 - 1 1 2\nS2 - 1 1\nS3 - 1',
  'S1 = [1, 1, 2]\nS2 = [1, 1]\nS3 = [1]',
  'S1: [1][1][2]\nS2: (1, 1)\nS3: (1)',
  'S1: Term 1 Term 1 Term 2\nS2: 1 1\nS3: Term 1',
  '| **Server** | 1 | 2 | 3 |\n| - | - | - | - |\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | - |\n| S3 | 1 | | |',
  '| | 1 | 2 | 3 |\n|:-:|:-:|:-|-:|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | | |',
  'Server | Log\n--- | ---\nS1 | 1 1 2\nS2 | 1 1\nS3 | 1',
  '+----+---+\n| S1 | 1 | 1 | 2 |\n+----+---+\n| S2 | 1 | 1 |\n| S3 | 1 |',
  '| S1 | 1 | 1 | 2 |\n|---|---|---|---|\n| S2 | 1 | 1 |\n| S3 | 1 |',
  'nodes 3\nS1: 1 1 2\nS2: 1 1\nS3: 1',
])('%j is read without a doubt', (text) => expect(reading(text)).toBe(READ));

test.each([
  [`Exercise 3\n${ROWS}`, 'heading 1'],
  [`Question 2.1 (10 points)\n${ROWS}\nFigure 7`, 'heading 1; heading 5'],
  [`Case 2:\n${ROWS}`, 'heading 1'],
  [`Before:\n${ROWS}`, 'heading 1'],
  [`Q3\n${ROWS}`, 'heading 1'],
  [`i: 1 2 3\n${ROWS}`, 'indexes 1'],
  [`Blatt 3\n${ROWS}`, 'heading 1'],
  [`第 3 题\n${ROWS}`, 'heading 1'],
  [`${ROWS}\n1 2 3`, 'indexes 4'],
  ['S1: [(1,1), (2,1), (3,2)]\nS2: [(1,1), (2,1)]\nS3: [(1,1)]', 'indexFirst 1'],
  ['S1: (1,1) (1,2) (2,3)\nS2: (1,1) (1,2)\nS3: (1,1)', 'termFirst 1'],
  ['S1: [[1,1],[2,1],[3,2]]\nS2: <1,1> <2,1>\nS3: [[1,1]]', 'indexFirst 1'],
  ['S1: 1:1 2:1 3:2\nS2: 1:1 2:1\nS3: 1:1', 'indexFirst 1'],
  ['Index\tS1\tS2\tS3\n1\t1\t1\t1\n2\t1\t1\n3\t2', 'transposed 1'],
])('%j is read with a note', (text, notes) => expect(reading(text)).toBe(`${READ}; ${notes}`));

test.each([
  ['Alice: 1\nBob: 1\nCase: 1 2\nstale 1', 'Alice: 1 / Bob: 1 / Case: 1 2 / stale: 1; server 4'],
  ['Week 3\nAlice: 1\nBob: 1\nCarol: 1', 'Alice: 1 / Bob: 1 / Carol: 1; heading 1'],
  ['index: 1\nlog: 1 2\nC: 1', 'index: 1 / log: 1 2 / C: 1'],
  ['A: (1,1)\nB: (1,2)\nC:', 'A: 1 1 / B: 1 2 / C:; twoEntries 1'],
  ['term: 1\nshow: 1\ndelay: 2', 'term: 1 / show: 1 / delay: 2'],
  [`${ROWS}\nAlice: 1`, `${READ} / Alice: 1; server 4`],
  ['Machine 1: 1\nMachine 2: 1\nMachine 3: 2', 'Machine 1: 1 / Machine 2: 1 / Machine 3: 2'],
  ['Case 1: 1\nCase 2: 1\nCase 3: 2', 'Case 1: 1 / Case 2: 1 / Case 3: 2'],
  ['a) 1 1\nb) 1\nc) 2', 'a: 1 1 / b: 1 / c: 2'],
  ['1 1 /  / 1', 'S1: 1 1 / S2: / S3: 1'],
  ['nodes 4\nS1: 1 2', 'S1: 1 2 / S2: / S3: / S4:'],
  ['servers 3\nA: 1\nB: 1\nC: 1\nD: 1', 'A: 1 / B: 1 / C: 1 / D: 1; moreRows 5'],
  ['A: Term 1\nB: 1\nC: 1', 'A: term 1 / B: 1 / C: 1; serverTerm 1'],
  ['A: Term 0\nB: 1\nC: 1', 'A: term 0 / B: 1 / C: 1'],
  ['A: 1 1 2, commitIndex 2\nB: 1 1\nC: 1', 'A: 1 1 | 2 / B: 1 1 / C: 1'],
  ['A: (4,2) (5,2)\nB: (4,2)\nC:', 'first entry 4 / A: 2 2 / B: 2 / C:; indexFirst 1'],
  ['Server\t1\t2\n1\t3\t3\n2\t3\n3\t3\t4', '1: 3 3 / 2: 3 / 3: 3 4'],
  [
    '| Server | Log | currentTerm | votedFor | commitIndex |\n|-|-|-|-|-|\n| A | 1 2 | 4 | B | 1 |\n| B | 1 | 4 | - | 0 |\n| C | | 2 | | |',
    'A: 1 | 2, term 4, voted for B / B: 1, term 4 / C: term 2',
  ],
  ['\tTerm\tRole\t1\t2\nA\t3\tleader\t1\t3\nB\t2\t\t1\nC\t1', 'A: 1 3, leader, term 3 / B: 1, term 2 / C: term 1'],
  ['server,1,2,term\nA,1,2,2\nB,1,,2\nC,,,1', 'A: 1 2, term 2 / B: 1, term 2 / C: term 1'],
])('%j is %j', (text, read) => expect(reading(text)).toBe(read));

test('an ambiguous or impossible table is rejected', () => {
  expect(reading(`${ROWS}\ncommitIndex: 2`)).toMatchInlineSnapshot(
    `"Line 4: “commitIndex: 2” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment."`,
  );
  expect(reading(`nextIndex 1 2 3\n${ROWS}`)).toMatchInlineSnapshot(
    `"Line 1: “nextIndex 1 2 3” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment."`,
  );
  expect(reading(`${ROWS}\ncommitted index: 2`)).toMatchInlineSnapshot(
    `"Line 4: “committed index: 2” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment."`,
  );
  expect(reading(`Term: 3\n${ROWS}`)).toMatchInlineSnapshot(
    `"Line 1: “Term: 3” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment."`,
  );
  expect(reading(`${ROWS}\nCase 2\nS4: 1`)).toMatchInlineSnapshot(
    `"Line 4: “Case 2” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment."`,
  );
  expect(reading(`${ROWS}\n2 2`)).toMatchInlineSnapshot(
    `"Line 4: “2 2” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment."`,
  );
  expect(reading('S1: 1/1 2/1\nS2: 1/1\nS3: 1/1')).toMatchInlineSnapshot(
    `"Line 1: “1 2” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment."`,
  );
  expect(reading('A: (1,3) (1,5)\nB: (1,3)\nC:')).toMatchInlineSnapshot(
    `"Line 1: It isn’t clear which number in “(1,5)” is the index and which is the term. List only the terms, as in 1 1 2."`,
  );
  expect(reading('A: (1,1,5) (2,1,6)\nB:\nC:')).toMatchInlineSnapshot(
    `"Line 1: It isn’t clear which number in “(2,1,6)” is the index and which is the term. List only the terms, as in 1 1 2."`,
  );
  expect(reading('A (3): 1 1\nB: 1\nC: 1')).toMatchInlineSnapshot(
    `"Line 1: The 3 in A’s row is separate from its log. List the entries together, followed by details like “, term 3”."`,
  );
  expect(reading('A: [1, 1] 3\nB: 1\nC: 1')).toMatchInlineSnapshot(
    `"Line 1: The 3 in A’s row is separate from its log. List the entries together, followed by details like “, term 3”."`,
  );
  expect(reading('A: 1 1, leader 3\nB: 1\nC: 1')).toMatchInlineSnapshot(
    `"Line 1: The 3 in A’s row is separate from its log. List the entries together, followed by details like “, term 3”."`,
  );
  expect(reading('A: 1 Term 2 Term 3\nB: 1\nC: 1')).toMatchInlineSnapshot(
    `"Line 1: The 3 in A’s row is separate from its log. List the entries together, followed by details like “, term 3”."`,
  );
  expect(reading('A: 1 1\nB: _ 1\nC: 1')).toMatchInlineSnapshot(
    `"Line 2: B’s log has a gap. That’s impossible, because a server only accepts an entry if it has the previous one."`,
  );
  expect(reading('A\t1\t1\nB\t\t1\nC\t1')).toMatchInlineSnapshot(
    `"Line 2: B’s log has a gap. That’s impossible, because a server only accepts an entry if it has the previous one."`,
  );
  expect(reading('Server\tLog\tnextIndex\nA\t1\t2\nB\t1\t2\nC\t1\t2')).toMatchInlineSnapshot(
    `"Line 1: The column “nextIndex” isn’t recognized. Use one column for the log or one per index. You can also add role, currentTerm, votedFor, and commitIndex."`,
  );
  expect(reading('Server Log currentTerm\nA 1 4\nB 1 4\nC 1 2')).toMatchInlineSnapshot(
    `"Line 1: “Server Log currentTerm” isn’t recognized. Actions look like “S1 times out”, “write x=1 at S1”, or “crash S1”. If this is a caption, start the line with “>”."`,
  );
  expect(reading('Server Term Log\nA 1 4\nB 1 4\nC 1 2')).toMatchInlineSnapshot(
    `"Line 1: “Server Term Log” isn’t recognized. Actions look like “S1 times out”, “write x=1 at S1”, or “crash S1”. If this is a caption, start the line with “>”."`,
  );
  expect(reading('\t1\t2\tAge\nA\t1\t1\t7\nB\t1\t1\t7\nC\t1\t1\t7')).toMatchInlineSnapshot(
    `"Line 1: “1	2	Age” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment."`,
  );
  expect(reading(`first entry 5\nindex 1 2 3\n${ROWS}`)).toMatchInlineSnapshot(
    `"Line 2: The indexes in the header must be consecutive and start at the log’s first index."`,
  );
});

test('a click keeps headings and comments', () => {
  const text = 'Exercise 3\nS1: 1 // stale\nS2: 1\nS3: 1';
  const parsed = parseScenario(text);
  expect(parsed.ok && withTable(text, parsed.value.table)).toBe('Exercise 3\nS1: 1\nS2: 1\nS3: 1\n// stale');
});

test('"without" takes the name of a rule, or of its switch', () => {
  const off = (name: string) => {
    const parsed = parseScenario(`servers 3\nwithout ${name}`);
    return parsed.ok && parsed.value.options.off;
  };
  expect(['one-vote-per-term', 'voteTwice'].map(off)).toEqual([['voteTwice'], ['voteTwice']]);
});

test('a path with many slashes is judged at all', () => {
  const text = `a${'/b'.repeat(40)} x`;
  expect([isScenarioText(text), compileScenario(text).ok]).toEqual([false, false]);
});
