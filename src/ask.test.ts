import { expect, test } from 'vitest';
import { ask, linkTo, readRun, simulate } from '.';
import { en } from './testing/wording';

const TABLE = 'A: 3\nB: 3 3 4\nC: 3 3 5';

function logsAt(link = ''): string[] {
  const { run, time } = readRun(link);
  return simulate(run)
    .seek(time)
    .servers.map(({ log }) => log.map(({ term }) => term).join(''));
}

test('answers with links that play its proofs', () => {
  const { possible, electable, entries } = ask(TABLE);
  expect(logsAt(possible.link)).toEqual(['3', '334', '335']);
  expect(readRun(possible.link ?? '').run.text).toBe(possible.story);
  expect(electable).toEqual(['B', 'C']);
  expect(entries.map(({ fate }) => fate)).toEqual(['safe', 'safe', 'open', 'open']);
  expect([logsAt(entries[2].kept)[0], logsAt(entries[2].lost)[0]]).toEqual(['3346', '3356']);
});

test('answers in Chinese', () => {
  expect(ask('3 / 1 / 4', { language: 'zh' }).possible.why).toMatchInlineSnapshot(
    `"不可能。任期 4 的领导者参选时日志是空的。可那时 3 个节点里已有 2 个比它新，分别存着任期 1 的条目 1、任期 3 的条目 1，不会投票给它，剩下的凑不成多数派。"`,
  );
});

test('judges a scenario at its start, and a link at its instant', () => {
  const text = `${TABLE}\nelect B\nwrite x←1 at B`;
  const { run, time } = readRun(text);
  expect(simulate(run).names).toEqual(['A', 'B', 'C']);
  expect([ask(text).electable, ask(linkTo(run, time)).electable]).toEqual([
    ['B', 'C'],
    ['A', 'B', 'C'],
  ]);
});

test('says why it cannot answer', () => {
  expect(() => ask(`${TABLE}\nwithout voteTwice`)).toThrow(en.answer.notApplicable.ruleOff);
  expect(() => ask('A: 1\nB: one')).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: Line 2: “one” isn’t a valid entry. Write the entry’s term, like 2, or its term and command, like 2:x←3.]`,
  );
  expect(() => readRun(`${TABLE}\nelect A`)).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: Line 4: A can’t win. B votes no because its last entry is from term 4 and the candidate’s is from term 3. C votes no because its last entry is from term 5 and the candidate’s is from term 3.]`,
  );
});

test('tells what happened where the questions don’t apply', () => {
  const { happened = [], possible } = ask(
    'without leadership-check\nA: 1:x←1 |, leader\nB: 1\nC: 1\ncut A\nelect B\nwrite x←2 at B\nread x at A, from client 2',
  );
  expect(possible).toEqual({ answer: 'unknown', why: en.answer.notApplicable.ruleOff });
  expect(happened.slice(-6)).toMatchObject([
    { server: 'B', what: 'isAskedToWrite', client: 1, command: 'x←2' },
    { server: 'B', what: 'commits', index: 2 },
    { server: 'B', what: 'answers', client: 1 },
    { server: 'A', what: 'isAskedToRead', client: 2, term: 1 },
    { server: 'A', what: 'answers', value: '1' },
    { server: 'A', what: 'breaks', property: 'linearizability' },
  ]);
});

test('counts steps through all scenes', () => {
  expect(ask(`servers 3\n> a\nscene\n${TABLE}\n> b`, { step: 2 }).table).toBe(TABLE);
});

test('a faulty line in Chinese is named', () =>
  expect(() => readRun('3 个节点\nS1 挂掉')).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: Line 2: “S1 挂掉” isn’t recognized. Did you mean “S1 宕机”?]`,
  ));

test('says what the linearizability check left out', () => {
  const verdicts = (writes: number) => {
    const overlapping = Array.from({ length: writes }, (_, i) => `write k←${i} at S3`).join('\n');
    const start = 'servers 3\nwithout leadership-check\nelect S1\nwrite k←first at S1\nisolate S1\nelect S3';
    const { happened = [] } = ask(`${start}\nhold S3 to S2\n${overlapping}\nrelease S3 to S2\nread k at S1`, {
      step: 'last',
    });
    return happened.filter(({ what }) => /breaks|unchecked/.test(what));
  };
  expect(verdicts(2)).toMatchObject([{ what: 'breaks', server: 'S1' }]);
  expect(verdicts(10)).toMatchObject([{ what: 'uncheckedKey', key: 'k', server: 'S3' }]);
  const { happened } = ask('#run=Af8CMwaQqGxqA-MBRL5_-JssN_GAjnC6p_GAlh0NfxjRSGks&t=935.587');
  expect(happened?.at(-1)).toMatchObject({ what: 'uncheckedRead', server: 'S2' });
});

const IMPOSSIBLE = 'S1: 1 4 4 |\nS2: 1 4 4\nS3: 1 5\ncrash S1\nS3 times out';

test('answers for the whole story, although its last logs are possible', () => {
  const { possible, table } = ask(IMPOSSIBLE, { step: 'last' });
  expect(possible).toEqual({
    answer: 'no',
    why: expect.stringMatching(/starts from.*term 5.*elected without entry 3 from term 4/),
  });
  expect(ask(table).possible.answer).toBe('yes');
});

test.each([
  ['wipe S2\ncrash S1\nelect S3', /loses its disk/],
  ['crash S1\nS2 grants the vote\nS3 times out', /overridden/],
])('doesn’t say yes below a violation that follows %j', (lines, why) => {
  const text = `servers 3\nelect S1\nwrite k=7, only to S2\n${lines}`;
  for (const { possible } of [ask(text), ask(text, { step: 'last' })])
    expect(possible).toEqual({ answer: 'no', why: expect.stringMatching(why) });
});

test('with a rule off, gives the final logs, and lists a response before its server’s crash', () => {
  const story = 'without fsync-before-reply\nservers 3\nelect S1\nwrite k=7\ncrash all\nrestart all\ncut S1\nelect S3';
  const { table, notes, happened = [] } = ask(story);
  expect(table).toBe('S1: term 1, voted for S1\nS2: term 2, voted for S3\nS3: leader, term 2, voted for S3');
  expect(notes).toEqual([]);
  const rows = happened.map(({ server, what }) => `${server} ${what}`).join(', ');
  expect(rows).toContain('S1 commits, S1 answers, S1 crashes, S1 losesUnsaved, S2 crashes, S2 losesUnsaved');
});

test.each(['S4: 2, non-voter', 'S4: 2 (nonvoting)', 'S4 (learner): 2', 'S4：2，无投票权'])(
  'says that %j can’t be a nonvoter',
  (row) => expect(() => ask(`${TABLE}\n${row}`)).toThrow('no permanent nonvoters'),
);

test('terms that were only assumed don’t turn a possible story into an impossible one', () => {
  const text = 'S1: 1 2\nS2: 1 2\nS3: 1 3\nelect S3';
  const { run, time } = readRun(text);
  expect(ask(text).possible.answer).toBe('yes');
  for (const { possible } of [ask(text, { step: 'last' }), ask(linkTo(run, time))]) {
    expect(possible.answer).toBe('yes');
    expect(possible.why).toMatch(/assumed for the starting table.*election in term 4/);
  }
  expect(ask(text.replace('1 3', '1 3, term 3'), { step: 'last' }).possible.answer).toBe('no');
});

test('marks configuration entries and snapshots in rows that can be read again', () => {
  const rowsAfter = (lines: string) => ask(`servers A B C\nelect A\nwrite x=1\n${lines}`, { step: 'last' }).table;
  const compacted = rowsAfter('snapshot A');
  expect(compacted.split('\n').map((row) => row.split(' // ')[1])).toEqual([
    'snapshot up to entry 1',
    undefined,
    undefined,
  ]);
  const grown = rowsAfter('add D E');
  expect(grown).toContain('A: 1:x←1 1:"config A B C → A B C D E" 1:"config A B C D E" |');
  for (const table of [compacted, grown]) expect(ask(table).possible.answer).toBe('yes');
});
