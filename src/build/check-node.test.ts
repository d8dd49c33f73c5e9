import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const oldest = Number(JSON.parse(readFileSync('package.json', 'utf8')).engines.node.replace('>=', ''));

test.each([
  [`${oldest - 1}.9.0`, 1],
  [`${oldest}.0.0`, 0],
  [`${oldest + 1}.0.0`, 0],
])('on Node %s, the check exits with %i', (version, expected) => {
  const script = `Object.defineProperty(process.versions, 'node', { value: '${version}' }); import('./src/build/check-node.mjs')`;
  const { status, stderr } = spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' });
  expect([status, stderr.includes(version)]).toEqual([expected, expected === 1]);
});
