import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createLecture, lectureToJson } from '../engine/share/lecture-file';
import {
  listenToState,
  postJson,
  SAMPLE_POLL_QUESTION as question,
  startTestServer,
  testPhoneName,
} from '../testing/class-server-test-helpers';
import { main } from './class';

vi.setConfig({ testTimeout: 120_000 });

function newHome(): string {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
  onTestFinished(() => rmSync(folder, { recursive: true, maxRetries: 5 }));
  return folder;
}

const COMMAND = ['src/cli/run.mjs', 'class', '--no-open', '--host', '127.0.0.1'];
const envOf = (home: string) => ({ ...process.env, HOME: home, USERPROFILE: home });

/** Runs a `raftarium class` command that exits on its own. */
const runClass = (home: string, ...args: string[]) =>
  spawnSync(process.execPath, [...COMMAND, ...args], { env: envOf(home), encoding: 'utf8', timeout: 60_000 });

async function startClass(home: string, ...args: string[]) {
  const command = spawn(process.execPath, [...COMMAND, ...args], { env: envOf(home) });
  const exit = once(command, 'exit');
  const kill = (signal: NodeJS.Signals = 'SIGKILL') => {
    command.kill(signal);
    return exit;
  };
  onTestFinished(async () => void (await kill()));
  let output = '';
  const until = async (text: string) => {
    while (!output.includes(text)) output += String((await once(command.stdout, 'data'))[0]);
  };
  await until('Press Ctrl+C to stop.');
  const [address, base, code] = /(?<=students: )(.*)\/(\w+)/.exec(output) ?? [];
  const desk = `${base}/class/${/key=([\w-]+)/.exec(output)?.[1]}`;
  const vote = async (name: string, place: number) => {
    await listenToState(`${base}/class/${code}/steering?phone=${testPhoneName(name)}`);
    return postJson(`${base}/class/${code}/vote`, { phone: testPhoneName(name), ballot: [[place]] });
  };
  const answers = async () => (await (await fetch(`${desk}/answers.csv`)).text()).trim().split('\r\n').slice(1);
  return { address, desk, output, vote, answers, until, kill };
}

test('a class that is killed goes on at the same address, with its answers', async () => {
  const home = newHome();
  const first = await startClass(home, '--port', '0');
  await postJson(`${first.desk}/steer`, { question, look: null });
  expect(await first.vote('one', 1)).toBe(204);
  await first.kill();
  const second = await startClass(home);
  expect([second.address, second.desk]).toEqual([first.address, first.desk]);
  expect(await second.vote('two', 0)).toBe(204);
  expect(await second.answers()).toEqual(['healing.2,1,1,2,1', 'healing.2,1,2,1,1']);
  const room = /Resuming the class in (\S+)\. /.exec(second.output)?.[1] ?? '';
  for (const args of [[], ['--room', room, '--port', '0']]) {
    const { status, stderr } = runClass(home, ...args);
    expect(status).toBe(2);
    expect(stderr).toContain(`is already running at ${/instructor: (\S+)/.exec(second.output)?.[1]}\n`);
  }
  await second.kill();
  const fresh = await startClass(home, '--new', '--port', new URL(first.desk).port);
  expect(await fresh.answers()).toEqual([]);
});

test('the plain command resumes whichever of two classes has stopped', async () => {
  const home = newHome();
  const first = await startClass(home, '--port', '0');
  await startClass(home, '--new', '--port', '0');
  await first.kill();
  expect((await startClass(home)).address).toBe(first.address);
});

test('a class whose port is taken refuses to resume until the port is free', async () => {
  const home = newHome();
  const first = await startClass(home, '--port', '0');
  await first.kill();
  const { port } = new URL(first.desk);
  const other = await startClass(newHome(), '--port', port);
  const refused = runClass(home);
  expect([refused.status, refused.stdout]).toEqual([1, '']);
  expect(refused.stderr).toContain(`port ${port} is in use by another program`);
  await other.kill();
  expect((await startClass(home)).address).toBe(first.address);
});

test('an address keeps its path, and the port behind it is printed', async () => {
  const { address, output } = await startClass(newHome(), '--port', '0', '--address', 'https://class.test/raft');
  expect(output).toMatch(/Listening on port [1-9]\d+ of 127\.0\.0\.1/);
  expect(address).toMatch(/^https:\/\/class\.test\/raft\/\w{12}$/);
});

test('no error shows the password of Redis', async () => {
  const { host } = new URL(await startTestServer(() => undefined));
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  for (const argv of [
    ['--redis', `redis://me:se@cret@${host}`],
    ['--redis', `me:secret@${host}`],
    [`redis://:secret@${host}`],
  ]) {
    expect(await main(argv)).toBe(2);
    expect(write.mock.lastCall?.[0]).toContain(host);
    expect(write.mock.lastCall?.[0]).not.toContain('cret');
  }
});

test('a lecture is handed to the lecturer alone', async () => {
  const home = newHome();
  const lecture = lectureToJson(createLecture('Monday', [{ type: 'challenge', challenge: 'healing', variant: 2 }]));
  writeFileSync(join(home, 'my.lecture.json'), lecture);
  const { address = '', desk, output } = await startClass(home, join(home, 'my.lecture.json'), '--port', '0');
  expect(output).toMatch(/Your lecture: http\S+&present\n/);
  expect(await (await fetch(`${desk}/lecture.json`)).text()).toBe(lecture);
  expect((await fetch(`${address.replace(/\w+$/, 'class/$&')}/lecture.json`)).status).toBe(404);
});

// On Windows a program cannot send Ctrl+C to another.
test.skipIf(process.platform === 'win32')('answers that are not on disk end at the second Ctrl+C', async () => {
  const home = newHome();
  writeFileSync(join(home, '.raftarium'), 'in the way');
  const { desk, vote, answers, until, kill } = await startClass(home, '--port', '0');
  await postJson(`${desk}/steer`, { question, look: null });
  await vote('one', 1);
  kill('SIGINT');
  await until('not been saved yet');
  expect(await answers()).toHaveLength(1);
  expect(await kill('SIGINT')).toEqual([0, null]);
});

test.each([
  [['none.lecture.json'], 'cannot read none.lecture.json: no such file or directory'],
  [['package.json'], 'package.json is not a lecture file; you can save one from the Teach page'],
  [['--address', 'class.test:7238'], '--address class.test:7238 must begin with http:// or https://'],
  [['--room', 'package.json'], 'package.json is not a class in the format raftarium-class/2'],
  [['--room', 'package.json', '--new'], 'package.json already exists; choose a different file for a new class'],
])('%j is refused in one sentence', async (argv, sentence) => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  expect(await main(argv)).toBe(2);
  expect(write).toHaveBeenCalledWith(`class: ${sentence}\n`);
});
