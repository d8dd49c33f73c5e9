/** A fixture that gives each test its own class server. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '@playwright/test';

interface ClassServer {
  readonly forPhones: string;
  readonly forYou: string;
  stop(): void;
  /** Presses Ctrl+C and starts the server again on the same port. */
  restart(): Promise<void>;
}

export const test = base.extend<{ classServer: ClassServer }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the needed fixtures from this pattern.
  classServer: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'raftarium-class-'));
    const room = join(folder, 'class.jsonl');
    const start = async (port: string) => {
      const command = ['src/cli/run.mjs', 'class', '--no-open', '--port', port, '--host', '127.0.0.1', '--room', room];
      const child = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'inherit'] });
      let said = '';
      for await (const part of child.stdout) {
        said += part;
        if (said.includes('Ctrl+C')) break;
      }
      return { child, links: [...said.matchAll(/: (http\S+)/g)].map(([, address]) => address) };
    };
    let server = await start('0');
    const [forPhones, forYou] = server.links;
    const stop = () => server.child.kill('SIGKILL');
    const restart = async () => {
      server.child.kill('SIGINT');
      await once(server.child, 'exit');
      server = await start(new URL(forYou).port);
    };
    await use({ forPhones, forYou, stop, restart });
    stop();
    rmSync(folder, { recursive: true, maxRetries: 5 });
  },
});
