/** Two exported types with the same name would mislead anyone who searches for it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const DECLARED = /^export (?:type|interface|class|enum) (\w+)/gm;

/** Exempt: a protocol's messages keep the names of its paper, which other protocols may use too. */
const PAPERS = /engine.protocols.[\w-]+.server\.ts$/;

/** Exempt: the package's entry exports internal types under public names. */
const ENTRY = 'index.ts';
const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter(
  (path) => /\.tsx?$/.test(path) && !path.includes('.test.') && path !== ENTRY && !PAPERS.test(path),
);

test('no exported type shares its name with another', () => {
  const homes = new Map<string, string[]>();
  for (const path of files) {
    for (const [, name] of readFileSync(join('src', path), 'utf8').matchAll(DECLARED))
      homes.set(name, [...(homes.get(name) ?? []), path]);
  }
  expect(homes.size).toBeGreaterThan(500);
  expect([...homes].filter(([, paths]) => paths.length > 1)).toEqual([]);
});
