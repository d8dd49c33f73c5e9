/** The license notices that go with every copy of the site, the embed, and the package. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The libraries bundled into `dist/` or `lib/`. */
const BUNDLED = [
  'codemirror',
  '@codemirror/lang-javascript',
  '@exodus/bytes',
  'compression',
  'd3',
  'fflate',
  'framer-motion',
  'gifenc',
  'mediabunny',
  'minisearch',
  'open',
  'pptxgenjs',
  'preact',
  'react',
  'react-dom',
  'reveal.js',
  'sirv',
  'uqr',
  'zustand',
];

/** Our license, and those of the bundled libraries, their dependencies, and the fonts. */
export function licenses(): string {
  const namesOf = new Map([
    [readFileSync('LICENSE', 'utf8').trim(), ['Raftarium']],
    [readFileSync('src/ui/fonts/OFL.txt', 'utf8').trim(), ['Fonts']],
  ]);
  const found = new Set(BUNDLED);
  for (const name of found) {
    const folder = join('node_modules', name);
    const { dependencies = {}, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    for (const other of Object.keys(dependencies)) found.add(other);
    const file = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
    const text = file === undefined ? `See the package ${name}.` : readFileSync(join(folder, file), 'utf8').trim();
    namesOf.set(text, [...(namesOf.get(text) ?? []), `${name} ${version} (https://www.npmjs.com/package/${name})`]);
  }
  return [...namesOf].map(([text, names]) => `${names.join('\n')}\n\n${text}\n`).join(`\n${'-'.repeat(80)}\n\n`);
}
