import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { ANY_TEXT, en, facts, startingWith, zh } from '../testing/wording';
import { BufferedStdout } from './buffered-stdout';
import { main } from './raftarium';

afterEach(() => vi.restoreAllMocks());

/** Runs the command on a file with this text. Returns the exit code and the output. */
async function runOn(text: string | Buffer, ...argv: string[]): Promise<readonly [number, string]> {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-ask-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'example.raft');
  writeFileSync(file, text);
  const said: string[] = [];
  const say = (part: unknown) => said.push(String(part)) > 0;
  vi.spyOn(process.stdout, 'write').mockImplementation(say);
  vi.spyOn(BufferedStdout.prototype, 'line').mockImplementation((line) => void say(line));
  vi.spyOn(process.stderr, 'write').mockImplementation(say);
  return [await main([...argv, file]), said.join('')];
}

const TABLE = 'S1: 3\nS2: 3 3 4\nS3: 3 3 5\n';

test('ask answers in words, in both languages, and in JSON', async () => {
  expect(await runOn(TABLE, 'ask')).toEqual([
    0,
    expect.stringContaining(en.answer.candidate(facts({ name: 'S2', canWin: true, voters: ['S1', 'S2'] }))),
  ]);
  expect(await runOn(TABLE, 'ask', '--lang', 'zh')).toEqual([
    0,
    expect.stringContaining(zh.answer.candidate(facts({ name: 'S1', obstacles: [] }))),
  ]);
  expect(JSON.parse((await runOn(TABLE, 'ask', '--json'))[1]).electable).toEqual(['S2', 'S3']);
});

test('the help lists the rules, as llms.txt promises', async () =>
  expect(await runOn('', 'ask', '--help')).toEqual([0, expect.stringContaining('election-restriction, ')]));

test('the commands that take a run take a scenario', async () => {
  const text = `${TABLE}elect S3`;
  expect(JSON.parse((await runOn(text, 'show'))[1])).toMatchObject({ text });
  expect(await runOn(text, 'trace', '--run')).toEqual([0, expect.stringContaining('"role":"leader"')]);
});

test.each([['ask'], ['show'], ['open'], ['trace', '--run']])('%s names the faulty line', async (...argv) => {
  expect(await runOn(`${TABLE}elect S9`, ...argv)).toEqual([
    2,
    expect.stringContaining(
      en.refusal.error(facts({ line: 4, type: 'unknownServer', text: 'S9', names: ['S1', 'S2', 'S3'] })),
    ),
  ]);
});

test.each([['ask'], ['show'], ['open'], ['draw'], ['trace', '--run']])(
  '%s lists every unreadable line',
  async (...argv) => {
    const [, said] = await runOn(`${TABLE}write S1 x=1\ncrash S2\nvote S3 S1`, ...argv);
    expect(said.trim().split('\n')).toEqual([
      expect.stringContaining('write x=1 at S1'),
      expect.stringContaining('S1 times out'),
    ]);
  },
);

test('ask first prints the table as it read it, with what it passed over and assumed', async () => {
  const [, said] = await runOn('Exercise 3\nS1: 2 2 2, leader // stale\nS2: 2 3\nS3: 2 3', 'ask');
  expect(said.split('\n\n')[0].split('\n')).toMatchInlineSnapshot(`
    [
      "How the table was read:",
      "  S1: 2 2 2, leader",
      "  S2: 2 3",
      "  S3: 2 3",
      "  Line 1: “Exercise 3” looks like a heading, so it was skipped.",
      "  Assumed: S1 is the leader of term 2; S2 and S3 are in term 3.",
    ]
  `);
});

test('ask says which step it judges', async () => {
  const text = `${TABLE}> One\nelect S3\n> Two\nwrite at S3`;
  const electable = async (step: string) =>
    JSON.parse((await runOn(text, 'ask', '--json', '--step', step))[1]).electable;
  expect(await runOn(text, 'ask')).toEqual([0, expect.stringMatching(startingWith(en.answer.about.start))]);
  expect([await electable('1'), await electable('last')]).toEqual([
    ['S2', 'S3'],
    ['S1', 'S2', 'S3'],
  ]);
  expect(await runOn(text, 'ask', '--step', '3')).toEqual([2, expect.stringContaining(en.answer.noSuchStep(2))]);
});

test('ask tells what happened when', async () => {
  const [, said] = await runOn('servers 3\ndelay 10 ms\ntimeout 300 ms\ntimeout S2 150 ms\nwait until S2 leads', 'ask');
  expect(said.split('\n\n')[1].split('\n')).toMatchInlineSnapshot(`
    [
      "What happened",
      "   ms  who  what            term",
      "  150  S2   times out       1",
      "  160  S1   votes for S2    1",
      "  160  S3   votes for S2    1",
      "  170  S2   becomes leader  1",
    ]
  `);
});

test.each(['2 1 / 1 / 1', 'A: 1 _ 2\nB: 1\nC: 1'])('%j is answered with no', async (text) => {
  expect(await runOn(text, 'ask')).toEqual([
    0,
    expect.stringMatching(startingWith(`${en.answer.questions.possible} ${en.answer.impossibleRow(ANY_TEXT)}`)),
  ]);
});

test.each(['\x1b]2J', 'A\x1bc: 1:"\x9b2J"\nB: 1\nC: 1'])('ask passes no escape to the terminal', async (text) => {
  const [, said] = await runOn(text, 'ask');
  expect([...said].filter((letter) => '\x1b\x9b'.includes(letter))).toEqual([]);
  expect(said).toContain('\ufffd');
});

test('a scenario in GBK or Latin-1 is refused instead of garbled', async () => {
  const bytes = Buffer.from(`# \xc8\xd5\xd6\xbe\n${TABLE}`, 'latin1');
  expect(await runOn(bytes, 'ask')).toEqual([2, expect.stringContaining('save it as UTF-8')]);
});
