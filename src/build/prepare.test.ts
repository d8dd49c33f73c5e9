import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const BUILT = ['dist/sw.js', 'lib/licences.txt'];

test.each([
  ['exec', BUILT, false],
  ['exec', BUILT.slice(1), true],
  ['install', BUILT, true],
  ['ci', [], false],
])('npm %s with the files %j starts a build: %s', (command, files, isBuilding) => {
  const cwd = mkdtempSync(join(tmpdir(), 'raftarium-prepare-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  // The build's first step is replaced by one that says so and ends the build.
  for (const file of [...files, 'src/build/check-node.mjs']) {
    mkdirSync(join(cwd, dirname(file)), { recursive: true });
    writeFileSync(join(cwd, file), "console.error('building'); process.exit(1);");
  }
  const env = { ...process.env, npm_command: command };
  const { stderr } = spawnSync(process.execPath, [join(import.meta.dirname, 'prepare.mjs')], { cwd, env });
  expect(stderr.includes('building')).toBe(isBuilding);
});
