import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { expect } from 'vitest';

const FOLDER = resolve(import.meta.dirname, 'golden');

/** Golden files end with one line break and have no carriage returns, whatever the checkout does. */
const tidied = (text: string) => `${text.replaceAll('\r\n', '\n').trimEnd()}\n`;

/** Compares a text with testing/golden/NAME.txt. `npm run golden` rewrites the file instead. */
export function expectGolden(name: string, text: string, folder: string = FOLDER): void {
  expectGoldenFile(join(folder, `${name}.txt`), text);
}

/** Like `expectGolden`, but for any file, such as a generated module. */
export function expectGoldenFile(path: string, text: string): void {
  const name = basename(path);
  const actual = tidied(text);
  if (process.env.RAFTARIUM_GOLDEN === 'write') {
    mkdirSync(dirname(path), { recursive: true });
    if (!existsSync(path) || readFileSync(path, 'utf8') !== actual) writeFileSync(path, actual);
    return;
  }
  if (!existsSync(path)) throw new Error(`${name} is missing: write it with npm run golden, and read it`);
  const expected = tidied(readFileSync(path, 'utf8'));
  const advice = 'commit a rewrite (npm run golden) only when you understand every changed line';
  expect(actual, `${name} differs: ${advice}`).toBe(expected);
}
