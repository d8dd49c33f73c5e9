/** Finds code and file names that work on Linux, but fail or do harm on Windows or macOS. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const FILES = ['src', 'e2e'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter((path) => /\.(tsx?|mjs)$/.test(path)),
);

/**
 * The paths that differ only in case. On a case-insensitive system, `import './Copies'` finds `copies.ts` before
 * `Copies.tsx`.
 */
function twins(paths: readonly string[]): string[] {
  const names = [...new Set(paths.map((path) => path.replace(/(\/index)?\.\w+$/, '')))];
  const lower = names.map((name) => name.toLowerCase());
  return names.filter((_, i) => lower.indexOf(lower[i]) !== lower.lastIndexOf(lower[i]));
}

/**
 * Whether code runs a command through a shell, which would split a link at `&` and run the rest, or split a path at a
 * space.
 */
const usesShell = (code: string): boolean =>
  code.includes("'node:child_process'") &&
  /\bshell\s*:|['"](cmd|cmd\.exe|sh|bash)['"]|\bexec(Sync)?\b[^;]*'node:child_process'/.test(code);

test('no two modules differ only in case', () => {
  expect(twins(['a/copies.ts', 'a/Copies.tsx', 'a/why/index.ts', 'a/Why.tsx', 'a/b.ts'])).toHaveLength(4);
  expect(twins(FILES)).toEqual([]);
});

test('no test starts npm directly, signals a process group, or reads the raw clipboard', () => {
  const unportable = /\bspawn(?:Sync)?\('np[mx]'|process\.kill\(-|clipboard\.readText/;
  // WebKitGTK runs only on Linux, and `clipboardText` handles the line endings of Windows.
  const allowed = ['e2e/browser-engines.ts', 'e2e/helpers.ts'];
  expect(FILES.filter((path) => unportable.test(readFileSync(path, 'utf8'))).sort()).toEqual(allowed);
});

test('no program is started through a shell', () => {
  const imported = (names: string) => `import { ${names} } from 'node:child_process';`;
  const wrong = [imported('execSync'), `${imported('spawn')} spawn('cmd')`, `${imported('spawn')} { shell: true }`];
  expect(wrong.map(usesShell)).toEqual([true, true, true]);
  const others = FILES.filter((path) => !path.endsWith('portability.test.ts'));
  expect(others.filter((path) => usesShell(readFileSync(path, 'utf8')))).toEqual([]);
});
