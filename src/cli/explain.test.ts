import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const LOG = [
  '2027-03-09 22:00:00.000 I | raft: a became leader at term 2',
  '2027-03-09 22:00:08.000 W | wal: \u001b[31mdisk nearly full',
  '2027-03-09 22:00:09.000 W | raft: a stepped down to follower since quorum is not active',
];

const explain = (flag: string, log = LOG): string =>
  spawnSync(process.execPath, ['src/cli/run.mjs', 'explain', '-', flag], {
    input: log.join('\n'),
    encoding: 'utf8',
  }).stdout;

test('--lines prints the lines under their sentence, also from a pipe', () => {
  const lines = explain('--lines').split('\n');
  const sentence = lines.findIndex((line) => line.includes('a led term 2'));
  expect(lines.slice(sentence + 1, sentence + 3)).toEqual([`      line 1: ${LOG[0]}`, `      line 3: ${LOG[2]}`]);
  expect(lines).toContain('      line 2: 2027-03-09 22:00:08.000 W | wal: disk nearly full');
}, 60_000);

test('--json names the lines of each finding, and lists warnings apart', () => {
  const file = 'standard input';
  expect(JSON.parse(explain('--json'))).toMatchObject({
    findings: [{ lines: [1, 3].map((line) => ({ file, line })) }],
    warnings: [{ lines: [{ file, line: 2 }] }],
  });
}, 60_000);

test('a report with no findings says so', () => {
  expect(explain('--lines', LOG.slice(0, 1))).toContain(
    'The Raft elections in these files show no term with two leaders',
  );
}, 60_000);

test('a panic is shown even if nothing else is recognized', () => {
  const what = 'Fatal error: panic: bad page';
  expect(explain('--lines', ['2027-03-09T22:00:00Z stderr F panic: bad page'])).toContain(
    `2027-03-09 22:00:00.000  ${what} (line 1)`,
  );
  expect(JSON.parse(explain('--json', ['panic: bad page']))).toMatchObject({
    findings: [{ what }],
    problem: expect.stringContaining('No Raft log lines'),
  });
}, 60_000);

test('deeply nested JSON is refused with the limit, whatever it contains', () => {
  expect(explain('--lines', ['['.repeat(9000)])).toContain('more than 100 levels');
}, 60_000);

test('a path through a file is refused in one sentence', () => {
  const { status, stderr } = spawnSync(process.execPath, ['src/cli/run.mjs', 'explain', 'package.json/x'], {
    encoding: 'utf8',
  });
  const cause = process.platform === 'win32' ? 'no such file or directory' : 'not a directory';
  expect([status, stderr]).toEqual([2, `explain: cannot read package.json/x: ${cause}\n`]);
}, 60_000);
