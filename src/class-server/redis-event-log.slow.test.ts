import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { PhoneDisplayState, ServerToLecturerMessage } from '../presenting/sync/class-messages';
import {
  listenToState,
  postJson,
  SAMPLE_POLL_QUESTION as question,
  startTestClassRoom,
  testPhoneName,
} from '../testing/class-server-test-helpers';
import { reportMissingTool } from '../testing/missing-tool';
import { createRedisClassLog } from './redis-event-log';

const hasRedis = spawnSync('redis-server', ['--version']).status === 0;
if (!hasRedis) reportMissingTool('Redis', 'install redis-server');

async function freePort(): Promise<string> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await new Promise((closed) => probe.close(closed));
  return String(port);
}

/** Starts an empty Redis without persistence. Returns a function that stops it. */
async function startRedis(port: string): Promise<() => Promise<void>> {
  const redis = spawn('redis-server', ['--port', port, '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no']);
  const exit = once(redis, 'exit');
  const stop = async () => {
    redis.kill('SIGKILL');
    await exit;
  };
  onTestFinished(stop);
  let output = '';
  while (!output.includes('Ready to accept')) output += String((await once(redis.stdout, 'data'))[0]);
  return stop;
}

const command = (port: string, ...words: string[]): string =>
  execFileSync('redis-cli', ['-h', '127.0.0.1', '-p', port, ...words], { encoding: 'utf8' }).trim();

/** One of the server processes that share a class. */
async function joinClass(port: string, isNew = false, isRehearsal = false) {
  const warn = vi.fn();
  const log = await createRedisClassLog(`redis://127.0.0.1:${port}`, { isNew, isRehearsal, warn, presenceSeconds: 3 });
  const base = await startTestClassRoom(log);
  const [desk, room] = [`${base}/class/${log.key}`, `${base}/class/${log.code}`];
  return {
    code: log.code,
    hasJoined: log.hasJoined,
    warn,
    close: log.close,
    counted: await listenToState<ServerToLecturerMessage>(`${desk}/count`),
    ask: () => postJson(`${desk}/steer`, { question, look: null }),
    enter: (name: string) => listenToState<PhoneDisplayState>(`${room}/steering?phone=${testPhoneName(name)}`),
    vote: (name: string, place: number) => postJson(`${room}/vote`, { phone: testPhoneName(name), ballot: [[place]] }),
    answers: async () => (await (await fetch(`${desk}/answers.csv`)).text()).trim().split('\r\n').slice(1),
  };
}

describe.skipIf(!hasRedis)('a class in Redis', { timeout: 60_000 }, () => {
  test('is served by several processes, and outlasts an empty restart', async () => {
    const port = await freePort();
    const stop = await startRedis(port);
    const both = [await joinClass(port), await joinClass(port)];
    const [one, other] = both;
    expect(other.code).toBe(one.code);
    const phones = [await one.enter('here'), await other.enter('there')];
    expect(await other.ask()).toBe(204);
    for (const phone of phones) await phone((steering) => steering.question !== null);
    expect(await one.vote('here', 0)).toBe(204);

    await stop();
    for (const { counted } of both) await counted(({ trouble }) => trouble === 'redisAway');
    expect([await other.vote('there', 1), await one.ask()]).toEqual([503, 503]);

    await startRedis(port);
    for (const { counted } of both) await counted(({ trouble }) => trouble === null);
    await other.enter('there');
    expect(await other.vote('there', 1)).toBe(204);
    expect(one.warn.mock.calls.map(([text]) => text.slice(0, 13))).toEqual(['Redis is away', 'Redis is back']);
    const late = await joinClass(port);
    expect(late.code).toBe(one.code);
    expect(await late.answers()).toEqual(['healing.2,1,1,1,1', 'healing.2,1,2,2,1']);
  });

  test('is untouched by a rehearsal, whose keys soon expire', async () => {
    const port = await freePort();
    await startRedis(port);
    const real = await joinClass(port);
    const rehearsal = await joinClass(port, true, true);
    await rehearsal.enter('invented');
    await rehearsal.ask();
    expect(await rehearsal.vote('invented', 0)).toBe(204);
    const late = await joinClass(port);
    expect([real.hasJoined, rehearsal.hasJoined, late.hasJoined]).toEqual([false, false, true]);
    expect([late.code, await late.answers()]).toEqual([real.code, []]);
    const ttl = Number(command(port, 'TTL', `raftarium:rehearsal:${rehearsal.code}`));
    expect(ttl > 0 && ttl <= 20).toBe(true);
  });

  test('forgets the phones of a process that has died', async () => {
    const port = await freePort();
    await startRedis(port);
    const [one, other] = [await joinClass(port), await joinClass(port)];
    await one.enter('here');
    await other.enter('there');
    await one.counted(({ phones }) => phones === 2);
    other.close();
    await one.counted(({ phones }) => phones === 1);
    await one.ask();
    expect(await one.vote('here', 0)).toBe(204);
  });

  test('tells the lecturer while Redis is full', async () => {
    const port = await freePort();
    await startRedis(port);
    const { enter, ask, vote, counted } = await joinClass(port);
    await enter('here');
    await ask();
    command(port, 'CONFIG', 'SET', 'maxmemory', '1');
    expect(await vote('here', 0)).toBe(503);
    await counted(({ trouble }) => trouble === 'redisFull');
    command(port, 'CONFIG', 'SET', 'maxmemory', '0');
    await counted(({ trouble }) => trouble === null);
    expect(await vote('here', 0)).toBe(204);
  });

  test('does not expire while it is served, and is put back into an emptied database', async () => {
    const port = await freePort();
    await startRedis(port);
    const first = await joinClass(port);
    command(port, 'EXPIRE', 'raftarium:class', '100');
    await first.enter('here');
    expect(Number(command(port, 'TTL', 'raftarium:class'))).toBeGreaterThan(100);
    await first.ask();
    await first.vote('here', 2);
    command(port, 'FLUSHALL');
    await first.counted(({ trouble }) => trouble === 'redisAway');
    await first.counted(({ trouble }) => trouble === null);
    expect(await (await joinClass(port)).answers()).toEqual(['healing.2,1,1,3,1']);

    expect((await joinClass(port, true)).code).not.toBe(first.code);
    await first.ask();
    expect(first.warn).toHaveBeenLastCalledWith(expect.stringContaining('another class'));
  });
});
