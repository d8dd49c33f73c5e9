import { expect, test } from 'vitest';
import { ask, linkTo, readRun, simulate } from '.';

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
  expect(ask('3 / 1 / 4', { language: 'zh' }).possible.why).toMatch(/^不可能。任期 4 的领导者/);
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
  expect(() => ask(`${TABLE}\nwithout voteTwice`)).toThrow('don’t apply while a rule is off');
  expect(() => ask('A: 1\nB: one')).toThrow(/^Line 2: /);
  expect(() => readRun(`${TABLE}\nelect A`)).toThrow(/^Line 4: A can’t win/);
});

test('tells what happened where the questions don’t apply', () => {
  const { happened = [], possible } = ask(
    'without leadership-check\nA: 1:x←1 |, leader\nB: 1\nC: 1\ncut A\nelect B\nwrite x←2 at B\nread x at A, from client 2',
  );
  expect(possible).toEqual({ answer: 'unknown', why: 'These questions don’t apply while a rule is off.' });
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

test('a faulty line in Chinese is named', () => expect(() => readRun('3 个节点\nS1 挂掉')).toThrow(/^Line 2: /));
