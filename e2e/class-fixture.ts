/** A fixture that gives each test its own class server. */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '@playwright/test';

interface ClassServer {
  readonly forPhones: string;
  readonly forYou: string;
  stop(): void;
}

export const test = base.extend<{ classServer: ClassServer }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the needed fixtures from this pattern.
  classServer: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'raftarium-class-'));
    const room = join(folder, 'class.jsonl');
    const command = ['src/cli/run.mjs', 'class', '--no-open', '--port', '0', '--host', '127.0.0.1', '--room', room];
    const server = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'inherit'] });
    const stop = () => server.kill('SIGKILL');
    let said = '';
    for await (const part of server.stdout) {
      said += part;
      if (said.includes('Ctrl+C')) break;
    }
    const [forPhones, forYou] = [...said.matchAll(/: (http\S+)/g)].map(([, address]) => address);
    await use({ forPhones, forYou, stop });
    stop();
    rmSync(folder, { recursive: true, maxRetries: 5 });
  },
});
