import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { EMBED_INDEX_PAGE } from '../engine/share/embed-files';
import { zipEmbedFiles } from '../site/embed-builder/zip-embed-files';
import { writeExport } from './export-folder';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const EMBED = { 'embed-deck.js': 'deck 1\n', 'index.html': EMBED_INDEX_PAGE };
const SITE = { 'embed-deck.js': 'deck 2\n', 'assets/a.js': 'a', 'index.html': 'home', 'icon.svg': 'i', 'sw.js': 'sw' };

const exported = (files: Record<string, string>, isForced = false) =>
  writeExport(folder, new Map(Object.entries(files)), isForced);
const read = (path: string) => readFileSync(join(folder, path), 'utf8');
const write = (files: Record<string, string>) => {
  for (const [path, text] of Object.entries(files)) writeFileSync(join(folder, path), text);
};

const refusalOf = (...paths: string[]) => ({
  ok: false,
  error: expect.stringContaining(`: ${paths.map((path) => join(folder, path)).join(', ')};`),
});

async function unzipDownload() {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('fetch', async (name: string) => new Response(name === 'embed-files.json' ? '[]' : 'deck 1\n'));
  const files = unzipSync(new Uint8Array(await (await zipEmbedFiles()).arrayBuffer()));
  for (const [path, bytes] of Object.entries(files)) writeFileSync(join(folder, path.replace('raftarium/', '')), bytes);
}

test.each([
  ['an export', () => exported(EMBED)],
  ['the Embed page’s download', unzipDownload],
])('after %s, only the user’s files stop an export, before it writes anything', async (_, begin) => {
  await begin();
  for (const path of ['sw.js', 'icon.svg']) {
    write({ [path]: 'mine' });
    expect(await exported(SITE)).toEqual(refusalOf(path));
    expect([read(path), read('embed-deck.js')]).toEqual(['mine', 'deck 1\n']);
    expect(existsSync(join(folder, 'assets'))).toBe(false);
    rmSync(join(folder, path));
  }
  expect((await exported(SITE)).ok).toBe(true);
});

test('a file’s name never vouches for it, and --force replaces only what’s in the way', async () => {
  const files = { ...EMBED, 'cluster.svg': 'ours', 'figure.js': 'ours' };
  write({ 'embed-deck.js': 'deck 1\n', 'cluster.svg': 'mine', 'figure.js': 'mine', 'post.html': 'mine' });
  expect(await exported(files)).toEqual(refusalOf('cluster.svg', 'figure.js'));
  expect(read('cluster.svg')).toBe('mine');
  expect((await exported(files, true)).ok).toBe(true);
  expect(['cluster.svg', 'post.html'].map(read)).toEqual(['ours', 'mine']);
  expect((await exported({ 'cluster.svg': 'newer' })).ok).toBe(true);
});

test('a file that the export doesn’t touch is no reason to refuse', async () => {
  write({ '.gitkeep': '', CNAME: 'raft.example' });
  expect((await exported(SITE)).ok).toBe(true);
  expect(read('CNAME')).toBe('raft.example');
});

test('an export updates its own files, whatever their line endings, but not one that the user edited', async () => {
  await exported(EMBED);
  write({ 'embed-deck.js': 'deck 1\r\n' });
  expect((await exported(SITE)).ok).toBe(true);
  expect(['embed-deck.js', 'index.html'].map(read)).toEqual(['deck 2\n', 'home']);
  write({ 'embed-deck.js': 'deck 2, edited' });
  expect(await exported(SITE)).toEqual(refusalOf('embed-deck.js'));
});

test('a saved record’s digest of a page leaves out its build stamp', async () => {
  const digest = createHash('sha256').update('<head>').digest('hex').slice(0, 8);
  write({ 'index.html': '<head>\n  <meta name="build" content="raftarium-a1" />' });
  write({ 'raftarium-export.json': JSON.stringify({ 'index.html': digest }) });
  expect((await exported(SITE)).ok).toBe(true);
});

test('a damaged record is replaced only with --force', async () => {
  write({ 'raftarium-export.json': '<<<<<<< HEAD' });
  expect(await exported(SITE)).toEqual(refusalOf('raftarium-export.json'));
  expect([(await exported(SITE, true)).ok, (await exported(EMBED)).ok]).toEqual([true, true]);
});
