import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** `Math` functions that give the same result in every browser. A shared link must replay identically everywhere. */
const EXACT = ['abs', 'ceil', 'clz32', 'floor', 'imul', 'max', 'min', 'round', 'sign', 'trunc'];

function inexactIn(code: string): string[] {
  const functions = [...code.matchAll(/\bMath\.(\w+)/g)]
    .map(([, name]) => name)
    .filter((name) => !EXACT.includes(name));
  return [...functions, ...(/[\w)]\s*\*\*=?\s*[\w(]/.test(code) ? ['**'] : [])];
}

test.each(['raft', 'sim'])('%s uses only arithmetic that is the same in every browser', (folder) => {
  const path = join(import.meta.dirname, folder);
  const files = readdirSync(path).filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'));
  expect(files.length).toBeGreaterThan(5);
  for (const file of files) expect(inexactIn(readFileSync(join(path, file), 'utf8')), file).toEqual([]);
});

test('inexact arithmetic is detected', () => {
  expect(inexactIn('const a = Math.random() + Math.floor(b ** 2);')).toEqual(['random', '**']);
});
