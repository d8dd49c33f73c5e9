import { appendFileSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ClassRoomModel } from '../player/sync/class-room';
import { SAMPLE_POLL_QUESTION as question } from '../testing/class-server-test-helpers';
import { type ClassLogFile, createFileClassLog, readClassLogFile, recentClassLogFiles } from './file-event-log';

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const newFile = (path: string, code = 'code'): ClassLogFile => ({ path, code, key: 'key', port: 7238, events: null });

function open(file: ClassLogFile, warn = vi.fn()) {
  const room = new ClassRoomModel();
  const log = createFileClassLog(file, warn);
  log.follow((event) => room.applyEvent(event), vi.fn());
  const vote = async (phone: string, place: number) => {
    await log.append({ type: 'join', phone, connection: 'a', server: 0 });
    return log.append({ type: 'vote', phone, ballot: [[place]] });
  };
  return { room, log, vote };
}

function reopen(path: string) {
  const file = readClassLogFile(path);
  if (!file.ok) throw new Error(file.error);
  return open(file.value);
}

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
  expect(reopen(path).room.csv()).toBe('question,round,phone,answer\r\nhealing.2,1,1,1\r\nhealing.2,1,2,3\r\n');
});

test('only classes of the last twelve hours are resumed, the latest first', () => {
  const folder = newFolder();
  for (const hours of [11, 13, 1]) {
    const path = join(folder, `${hours}.jsonl`);
    open(newFile(path, `after-${hours}`));
    const then = new Date(Date.now() - hours * 3_600_000);
    utimesSync(path, then, then);
  }
  writeFileSync(join(folder, 'notes.txt'), 'no class');
  expect(recentClassLogFiles(folder).map(({ code }) => code)).toEqual(['after-1', 'after-11']);
});

test('a class whose file cannot be written says so once, and goes on', async () => {
  const taken = join(newFolder(), 'a-file');
  writeFileSync(taken, '');
  const warn = vi.fn();
  const { log, vote } = open(newFile(join(taken, 'class.jsonl')), warn);
  await log.append({ type: 'steer', steering: { question, look: null } });
  expect([await vote('one', 0), log.isDurable(), warn.mock.calls.length]).toEqual([true, false, 1]);
});
