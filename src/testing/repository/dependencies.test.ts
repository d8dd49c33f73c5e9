/** Every imported package is declared, and every bundled one has its license notice. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { licenses } from '../../build/licenses';

const FILES = ['src', 'e2e']
  .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`))
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => /\.(?:tsx?|mjs)$/.test(file) && !file.startsWith('e2e/hosts/'));

const IMPORT =
  /(?:^(?:import|export|\}) (?:[^'`\n]* )?from |^import |\bimport\()'(?:[./]+node_modules\/)?((?:@[\w-]+\/)?\w[\w.-]*)['/]/gm;

const packagesIn = (files: readonly string[]): string[] =>
  [
    ...new Set(files.flatMap((file) => [...readFileSync(file, 'utf8').matchAll(IMPORT)].map(([, name]) => name))),
  ].sort();

const { name: own, devDependencies, peerDependenciesMeta } = JSON.parse(readFileSync('package.json', 'utf8'));

test('every imported package is declared', () => {
  const imported = packagesIn(FILES);
  expect(imported).toEqual(expect.arrayContaining(['@lezer/javascript', 'mediabunny', 'reveal.js']));
  expect(imported.filter((name) => name !== own && !(name in devDependencies))).toEqual([]);
});

test('every package that is shipped has its notice', () => {
  const shipped = FILES.filter((file) => !/^e2e\/|^src\/(?:build|testing)\/|\.test\.|run\.mjs$/.test(file));
  const notices = licenses();
  const bundled = packagesIn(shipped).filter((name) => name !== own && !(name in peerDependenciesMeta));
  expect(bundled.filter((name) => !notices.includes(`/package/${name})`))).toEqual([]);
  expect(notices).toContain('Mozilla Public License');
});
