import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { listFilesRecursively } from './arguments';
import { main } from './open';

afterEach(() => vi.restoreAllMocks());

test.each([
  [[], 'open: specify the file to open, or - for standard input\n'],
  [['--prot', '1', 'run.jsonl'], "open: Unknown option '--prot'; did you mean --port?\n"],
  [['--port', 'x', 'run.jsonl'], 'open: --port must be a whole number from 0 to 65535, not "x"\n'],
  [['no-such-file.log'], 'open: cannot read no-such-file.log: no such file or directory\n'],
])('%j is refused in one sentence', async (argv, said) => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  expect(await main(argv)).toBe(2);
  expect(write).toHaveBeenCalledWith(said);
});

test('files of the same name in a folder for each server keep their paths', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
  try {
    for (const server of ['a', 'b']) {
      mkdirSync(join(folder, server));
      writeFileSync(join(folder, server, '0.log'), '');
    }
    writeFileSync(join(folder, 'c.log'), '');
    writeFileSync(join(folder, '.DS_Store'), '');
    const names = listFilesRecursively([folder]).map(({ name }) => name);
    expect(names).toEqual([join(folder, 'a/0.log'), join(folder, 'b/0.log'), 'c.log']);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
