import {
  appendFileSync,
  copyFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SAMPLE_POLL_QUESTION as question, testPhoneName } from '../testing/class-server-test-helpers';
import { type ClassFile, newClassFile, readClassFile, recentClassPaths } from './class-file';
import { ClassRoomModel } from './class-room';
import { createFileClassLog } from './file-event-log';
import { lockFile } from './file-lock';

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const newFile = (path: string): ClassFile => newClassFile({ code: 'code', key: 'key' }, path);

function open(file: ClassFile) {
  const [room, warn, onTrouble] = [new ClassRoomModel(), vi.fn(), vi.fn()];
  const log = createFileClassLog(file, 7238, warn);
  onTestFinished(log.close);
  log.follow((event) => room.applyEvent(event), onTrouble);
  const ask = (round = 1, isOpen = true) =>
    log.append({ type: 'steer', steering: { question: { ...question, round, isOpen }, look: null } });
  const vote = async (name: string, place: number) => {
    const phone = testPhoneName(name);
    await log.append({ type: 'join', phone, connection: 'a', server: 0 });
    return log.append({ type: 'vote', phone, ballot: [[place]], question: room.steering.question ?? undefined });
  };
  return { room, log, ask, vote, warn, onTrouble };
}

function reopen(path: string) {
  const file = readClassFile(path);
  if (!file.ok) throw new Error(file.error);
  return { ...open(file.value), damage: file.value.damage };
}

/** Two phones answer twice. The second round is asked in line 7. */
async function classOfTwoRounds() {
  const path = join(newFolder(), 'class.jsonl');
  const opened = open(newFile(path));
  for (const round of [1, 2]) {
    await opened.ask(round);
    for (const name of ['one', 'two']) await opened.vote(name, round);
  }
  return { ...opened, path, csv: opened.room.csv() };
}

const withLine = (text: string, number: number, change: (line: string) => string): string =>
  text
    .split('\n')
    .map((line, i) => (i + 1 === number ? change(line) : line))
    .join('\n');

test('a class goes on after a crash in the middle of a line', async () => {
  const path = join(newFolder(), 'class.jsonl');
  const first = open(newFile(path));
  await first.log.append({ type: 'steer', steering: { question, look: null } });
  await first.vote('one', 0);
  appendFileSync(path, '{"type":"vote","pho');
  const second = reopen(path);
  expect(second.log).toMatchObject({ code: 'code', key: 'key' });
  expect(second.room.count().phones).toBe(0);
  await second.vote('two', 2);
  expect(reopen(path).room.csv()).toBe(
    'question,round,phone,answer,class\r\nhealing.2,1,1,1,1\r\nhealing.2,1,2,3,1\r\n',
  );
});

test('a clean stop ends the sitting, but a crash does not', async () => {
  const [crashed, stopped] = [await classOfTwoRounds(), await classOfTwoRounds()];
  stopped.log.close();
  expect([crashed, stopped].map(({ path }) => reopen(path).room.count().sitting.status)).toEqual(['resumed', 'ended']);
});

test('a version 1 file is the first sitting, and a later version is refused', async () => {
  const path = join(newFolder(), 'class.jsonl');
  copyFileSync(join(import.meta.dirname, '../testing/released/class.jsonl'), path);
  const { log, ask, vote } = reopen(path);
  await log.append({ type: 'sitting', change: 'new' });
  await ask();
  await vote('one', 2);
  const { room, damage } = reopen(path);
  expect([room.csv().split('\r\n').slice(1, -1), damage]).toEqual([['healing.2,1,1,2,1', 'healing.2,1,1,3,2'], []]);
  appendFileSync(path, '{"format":"raftarium-class/3","code":"code","key":"key","port":7238}\n');
  expect(readClassFile(path).ok).toBe(false);
});

test('sittings stay apart if the line between them is damaged', async () => {
  const { path, log, room, ask, vote } = await classOfTwoRounds();
  await log.append({ type: 'sitting', change: 'new' });
  await ask();
  await vote('one', 0);
  writeFileSync(path, readFileSync(path, 'utf8').replace('"change":"new"', '\0'));
  expect(reopen(path).room.csv()).toBe(room.csv());
});

test('only classes of the last twelve hours are resumed, the latest first', () => {
  const folder = newFolder();
  for (const hours of [11, 13, 1]) {
    const path = join(folder, `${hours}.jsonl`);
    open(newFile(path));
    const then = new Date(Date.now() - hours * 3_600_000);
    utimesSync(path, then, then);
  }
  writeFileSync(join(folder, 'notes.txt'), 'no class');
  expect(recentClassPaths(folder)).toEqual([join(folder, '1.jsonl'), join(folder, '11.jsonl')]);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11])(
  'damage to line %i is named, and costs no other answer',
  async (line) => {
    const { path } = await classOfTwoRounds();
    const text = readFileSync(path, 'utf8');
    writeFileSync(
      path,
      withLine(text, line, () => '\0\0\0'),
    );
    const { room, damage } = reopen(path);
    const answers = text.split('\n')[line - 1].includes('"vote"') ? 3 : 4;
    expect(room.answerCount()).toBe(answers);
    expect(damage.slice(0, 2)).toEqual([
      `${path} is damaged: line ${line} cannot be read.`,
      `Answers recovered: ${answers}. Answers lost: what stood in the damage, which has room for about 1.`,
    ]);
  },
);

test.each([
  ['a byte order mark and CRLF', (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['a damaged header', (text: string) => text.replace('{"format"', '"frmat')],
  ['lost line breaks', (text: string) => text.replaceAll('\n', '')],
])('a file with %s keeps its addresses and answers', async (_, change) => {
  const { path, csv } = await classOfTwoRounds();
  writeFileSync(path, change(readFileSync(path, 'utf8')));
  const { room, log } = reopen(path);
  expect([log.code, log.key, room.csv()]).toEqual(['code', 'key', csv]);
});

test('a class without its header gets new addresses, once', async () => {
  const { path, csv } = await classOfTwoRounds();
  writeFileSync(
    path,
    withLine(readFileSync(path, 'utf8'), 1, () => ''),
  );
  const [first, second] = [reopen(path), reopen(path)];
  expect(first.damage).toEqual([`The header of ${path} is lost, so the class has new addresses.`]);
  expect([second.log.key, second.room.csv(), second.damage]).toEqual([first.log.key, csv, []]);
});

test.each([
  ['what is left of its line', (line: string) => line.slice(5), false, 4],
  ['the line that closes it', () => 'x', true, 4],
  ['nothing, and then replace no others', () => 'x', false, 2],
])('votes that name no question take it from %s', async (_, change, isClosed, answers) => {
  const { path, csv, ask } = await classOfTwoRounds();
  if (isClosed) await ask(2, false);
  const unnamed = readFileSync(path, 'utf8').replaceAll(/(?<=\]\]),"question":\{[^}]*\}/g, '');
  writeFileSync(path, withLine(unnamed, 7, change));
  const { room, damage } = reopen(path);
  expect(room.csv().trim().split('\r\n')).toEqual(csv.split('\r\n').slice(0, 1 + answers));
  expect(damage[1]).toContain(`Answers recovered: ${answers}. Answers lost: ${answers < 4 ? '2 whose' : 'what stood'}`);
});

test('a block of zeros over many answers says how many it may have held', async () => {
  const { path, vote } = await classOfTwoRounds();
  for (let i = 0; i < 40; i++) await vote('one', i % 3);
  const lines = readFileSync(path, 'utf8').split('\n');
  const votes = lines.filter((line) => line.includes('"vote"'));
  const zeros = '\0'.repeat(votes.slice(0, 32).join('\n').length);
  writeFileSync(path, [...lines.slice(0, 11), zeros, ...votes.slice(-8)].join('\n'));
  expect(reopen(path).damage[1]).toMatch(/room for about 32\.$/);
});

test.each([
  ['deleted', (path: string) => rmSync(path)],
  ['cut', (path: string) => truncateSync(path, 100)],
])('a file that is %s during class comes back whole', async (_, harm) => {
  const { path, room, vote, warn } = await classOfTwoRounds();
  harm(path);
  await vote('three', 0);
  expect(warn.mock.calls).toEqual([[`${path} was deleted or cut. It is whole again.`]]);
  const again = reopen(path);
  expect([again.log.key, again.room.csv(), again.damage]).toEqual(['key', room.csv(), []]);
});

test('a class whose file cannot be written says so once, goes on, and catches up', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const taken = join(newFolder(), 'a-file');
  writeFileSync(taken, '');
  const { log, ask, vote, warn, onTrouble } = open(newFile(join(taken, 'class.jsonl')));
  await ask();
  vi.advanceTimersByTime(10_000);
  expect([await vote('one', 0), log.isDurable(), warn.mock.calls.length]).toEqual([true, false, 1]);
  rmSync(taken);
  vi.advanceTimersByTime(10_000);
  expect(onTrouble.mock.calls).toEqual([['notWritten'], [null]]);
  expect(reopen(join(taken, 'class.jsonl')).room.answerCount()).toBe(1);
});

test('a file has one lock, whatever it is called', async () => {
  const folder = newFolder();
  const link = join(newFolder(), 'link');
  symlinkSync(folder, link, 'junction');
  const lock = await lockFile(join(folder, 'class.jsonl'));
  if ('holder' in lock) throw new Error('The lock is taken.');
  lock.describe('here');
  expect(await lockFile(join(link, 'class.jsonl'))).toEqual({ holder: 'here' });
  lock.release();
  expect(await lockFile(join(link, 'class.jsonl'))).toHaveProperty('release');
});
