import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startTestServer } from '../testing/class-server-test-helpers';
import { createStaticFileHandler } from './static-files';

const SCRIPT = 'console.log("Raft");\n'.repeat(500);

async function serveFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'assets'));
  writeFileSync(join(folder, 'assets', 'page-1a2b.js'), SCRIPT);
  writeFileSync(join(folder, 'index.html'), 'first');
  return { folder, base: await startTestServer(createStaticFileHandler(folder)) };
}

test.each([
  ['gzip, deflate', 'gzip'],
  ['gzip;q=0.5', 'gzip'],
  ['gzip;q=0, identity', null],
  ['identity', null],
])('who accepts "%s" gets the encoding %s', async (accepted, encoding) => {
  const { base } = await serveFolder();
  const response = await fetch(`${base}/assets/page-1a2b.js`, { headers: { 'Accept-Encoding': accepted } });
  expect(response.headers.get('Content-Encoding')).toBe(encoding);
  expect(response.headers.get('Cache-Control')).toContain('immutable');
  expect(await response.text()).toBe(SCRIPT);
});

test('a file is sent again only when it has changed', async () => {
  const { folder, base } = await serveFolder();
  const first = await fetch(`${base}/index.html`);
  expect(first.headers.get('Cache-Control')).toBe('no-cache');
  const again = () => fetch(`${base}/index.html`, { headers: { 'If-None-Match': first.headers.get('ETag') ?? '' } });
  expect((await again()).status).toBe(304);
  // The first response may still be reading the file, and would send the end of a longer text too.
  writeFileSync(join(folder, 'index.html'), 'later');
  utimesSync(join(folder, 'index.html'), 0, 0);
  expect(await (await again()).text()).toBe('later');
  expect((await fetch(`${base}/assets`)).status).toBe(404);
});

test('a backward range doesn’t stop the server', async () => {
  const { base } = await serveFolder();
  expect(await (await fetch(base, { headers: { Range: 'bytes=4-2' } })).text()).toBe('first');
});
