import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { compressUserCode } from '../engine/share/compress-text';
import { BufferedStdout } from './buffered-stdout';
import { main } from './show';

afterEach(() => vi.restoreAllMocks());

/** The exit code and what was printed. */
async function show(link: string): Promise<readonly [number, string]> {
  const said: string[] = [];
  const say = (text: unknown) => said.push(String(text)) > 0;
  vi.spyOn(process.stdout, 'write').mockImplementation(say);
  vi.spyOn(process.stderr, 'write').mockImplementation(say);
  vi.spyOn(BufferedStdout.prototype, 'line').mockImplementation(say);
  return [await main([link]), said.join('')];
}

test('a link to a reader’s code gives the code', async () => {
  const source = '// 协议\nfunction start(me) {}\n';
  expect(await show(`https://example.org/#write=own&code=${compressUserCode(source)}`)).toEqual([0, source]);
  expect(await show('https://example.org/#write=own&code=AAAA')).toEqual([2, expect.stringContaining('corrupted')]);
});

test('so does a file with such a link', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-show-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const source = 'function start(me) {}';
  const file = join(folder, 'link.txt');
  writeFileSync(file, `https://example.org/#write=own&code=${compressUserCode(source)}\r\n`);
  expect(await show(file)).toEqual([0, source]);
});

test('a link to a built-in scenario gives its run', async () => {
  expect(await show('https://example.org/#scenario=figure-8')).toEqual([0, expect.stringContaining('"crash"')]);
  expect(await show('https://example.org/#scenario=figure-88')).toEqual([
    2,
    expect.stringContaining('unknown scenario'),
  ]);
});

test.each(['s/figure-8.html', 's/figure-8.zh.html?from=chat', 'embed.html?lang=zh&scenario=figure-8'])(
  'so does its preview or embed link, %s',
  async (page) => {
    expect(await show(`https://example.org/raft/${page}`)).toEqual(await show('#scenario=figure-8'));
  },
);

test('a link to another page is not mistaken for a missing file', async () => {
  expect(await show('https://example.org/c/tour-1.html')).toEqual([
    2,
    expect.stringContaining("isn't a link to a run"),
  ]);
});
