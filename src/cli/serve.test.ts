import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startTestServer } from '../testing/class-server-test-helpers';
import { main } from './raftarium';
import { siteUrl } from './serve';

const COMMANDS = [[], ['open', 'package.json'], ['class', '--rehearse', '1', '--host', '127.0.0.1']];

/** Runs a command that exits on its own, and returns its exit code and output. */
async function run(argv: readonly string[], port: string) {
  const said: string[] = [];
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((part) => said.push(String(part)) > 0),
  );
  const code = await main([...argv, '--no-open', '--port', port]);
  for (const spy of spies) spy.mockRestore();
  return [code, said.join('')];
}

test('`raftarium` and `raftarium class` open the same address', () => {
  expect(siteUrl('0.0.0.0', 7238)).toBe(siteUrl('127.0.0.1', 7238));
});

test('no command moves to another port when another program has the one that it wants', async () => {
  const { port } = new URL(await startTestServer(() => undefined));
  for (const argv of COMMANDS)
    expect(await run(argv, port)).toEqual([1, expect.stringContaining(`port ${port} is in use by another program`)]);
});

test('a running command keeps its port and is named as the one to stop, but `raftarium` opens its page', async () => {
  const running = spawn(process.execPath, ['src/cli/run.mjs', 'serve', '--no-open', '--port', '0']);
  onTestFinished(() => void running.kill());
  const site = /http\S+/.exec(String((await once(running.stdout, 'data'))[0]))?.[0] ?? '';
  const { port } = new URL(site);
  const [plain, ...others] = COMMANDS;
  for (const argv of others)
    expect(await run(argv, port)).toEqual([1, expect.stringContaining(`"raftarium" (process ${running.pid}). Stop`)]);
  expect(await run(plain, port)).toEqual([0, expect.stringContaining(site)]);

  // Work stays at the address where it was saved, so the server has no way to carry it to another.
  const move = await fetch(`${site}move`, { method: 'POST', body: '{}' });
  expect([move.status, move.headers.get('Set-Cookie')]).toEqual([404, null]);
});
