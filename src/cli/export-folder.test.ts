import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { EMBED_INDEX_PAGE } from '../engine/share/embed-files';
import { writeExport } from './export-folder';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const EMBED = { 'embed-deck.js': 'deck 1\n', 'index.html': EMBED_INDEX_PAGE };
const SITE = { 'embed-deck.js': 'deck 2\n', 'assets/a.js': 'a', 'index.html': 'home', 'icon.svg': 'i', 'sw.js': 'sw' };

const exported = (files: Record<string, string>) => writeExport(folder, new Map(Object.entries(files)));
const read = (path: string) => readFileSync(join(folder, path), 'utf8');
const write = (files: Record<string, string>) => {
  for (const [path, text] of Object.entries(files)) writeFileSync(join(folder, path), text);
};

test.each([
  ['an export', exported],
  ['the Embed page’s download', write],
])('after %s, the user’s files stop an export before it writes anything', (_, begin) => {
  begin(EMBED);
  for (const path of ['sw.js', 'icon.svg', 'index.html']) {
    write({ [path]: 'mine' });
    expect(exported(SITE)).toEqual({ ok: false, error: expect.stringContaining(join(folder, path)) });
    expect([read(path), read('embed-deck.js'), existsSync(join(folder, 'assets'))]).toEqual([
      'mine',
      'deck 1\n',
      false,
    ]);
    rmSync(join(folder, path));
  }
  expect(exported(SITE).ok).toBe(true);
});

test('an export updates its own files, whatever their line endings, but not one that the user edited', () => {
  exported(EMBED);
  write({ 'embed-deck.js': 'deck 1\r\n', 'post.html': 'mine' });
  expect(exported(SITE).ok).toBe(true);
  expect(['embed-deck.js', 'index.html', 'post.html'].map(read)).toEqual(['deck 2\n', 'home', 'mine']);
  write({ 'embed-deck.js': 'deck 2, edited' });
  expect(exported(SITE).ok).toBe(false);
});

test('a site without a record is recognized by its service worker’s digests', () => {
  const digest = createHash('sha256').update('old home').digest('hex').slice(0, 8);
  const worker = `const BUILD = 'a1', FILES = [["index.html","${digest}"]], PACE = {};`;
  write({ 'embed-deck.js': 'deck 0', 'sw.js': worker, 'index.html': 'old home, edited' });
  expect(exported(SITE).ok).toBe(false);
  write({ 'index.html': 'old home' });
  expect(exported(SITE).ok).toBe(true);
});
