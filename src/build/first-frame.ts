/** Puts into the page what it needs to be seen before any file arrives: its styles, and how it will look. */
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { fileOfDrawing } from '../page/shared/drawn.ts';
import type { DrawnPages } from './draw.ts';
import { bundle, START, withDrawings } from './embeds.ts';
import { BY_FIELD, filesFor, LANGUAGES, PAGES, SOON } from './loads.ts';
import type { Manifest } from './manifest.ts';
import { page as pagePolicy, withPolicy } from './policy.ts';

const ENTRY = 'src/main.tsx';

/** Draws the pages, which takes longer than the rest of the build. So each language has a process. */
export async function draw(): Promise<DrawnPages> {
  const all = await Promise.all(LANGUAGES.map(drawIn));
  return {
    pages: all.flatMap(({ pages }) => pages),
    embeds: { scenarios: all[0].embeds.scenarios, html: Object.assign({}, ...all.map(({ embeds }) => embeds.html)) },
  };
}

async function drawIn(folder: string): Promise<DrawnPages> {
  const options = { maxBuffer: 2 ** 30, env: { ...process.env, NODE_ENV: 'production' } };
  // Each page is thrown away at once. With room for several, a fifth of the time is saved.
  const program = ['--max-semi-space-size=64', 'src/cli/run.mjs', 'src/build/draw.ts', folder];
  const { stdout } = await promisify(execFile)(process.execPath, program, options);
  return JSON.parse(stdout);
}

export async function writeFirstFrame(folder: string, { pages: all, embeds }: DrawnPages): Promise<void> {
  const start = join(folder, START);
  writeFileSync(start, withDrawings(readFileSync(start, 'utf8'), embeds));
  const first = all.filter(({ address }) => address === '#home');
  mkdirSync(join(folder, 'first'), { recursive: true });
  const others = all.filter((one) => !first.includes(one));
  const manifest: Manifest = JSON.parse(readFileSync(join(folder, '.vite/page.json'), 'utf8'));
  // These are in the HTML of every page.
  const sheets = filesFor(manifest, ENTRY, PAGES.home, 'en').filter((path) => path.endsWith('.css'));
  const partsIn = partFinder(folder, manifest);
  for (const { address, language, folder: words, html, own: sources } of others) {
    const common = filesFor(manifest, ENTRY, pageOf(address), words);
    const scripts = filesFor(manifest, ENTRY, sources, words).filter((path) => path.endsWith('.js'));
    const own = [...partsIn(html, [...sheets, ...common]), ...scripts.filter((path) => !common.includes(path))];
    const links = own.map((path) => {
      const rel = path.endsWith('.css') ? 'stylesheet' : 'modulepreload';
      return `<link rel="${rel}" crossorigin href="./${path}" />`;
    });
    writeFileSync(join(folder, fileOfDrawing(address, language)), links.join('') + html);
  }
  const file = join(folder, 'index.html');
  const filesIn = (folder: string) =>
    Object.fromEntries(
      Object.entries({ ...PAGES, ...BY_FIELD }).map(([page, loaded]) => [
        page,
        filesFor(manifest, ENTRY, [...loaded, ...(SOON[page] ?? [])], folder).filter((path) => !sheets.includes(path)),
      ]),
    );
  const files = Object.fromEntries(first.map(({ language, folder }) => [language, filesIn(folder)]));
  const kinds = new Set(others.flatMap(({ address }) => /^#(\w+)/.exec(address)?.[1] ?? []));
  const code = await bundle('src/page/first-frame.ts');
  const script = `const FILES = ${JSON.stringify(files)}, DRAWN = ${JSON.stringify([...kinds])};\n${code}`;
  // As text, because a reader needs only one of them.
  const drawn = first
    .map(
      ({ language, form, html }) => `<script type="text/html" lang="${language}" data-form="${form}">${html}</script>`,
    )
    .join('\n    ');
  const styles = sheets.map((path) => stylesOf(folder, path)).join('\n    ');
  const page = readFileSync(file, 'utf8')
    .replace(/\s*<link rel="stylesheet"[^>]*>/g, '')
    .replace('</head>', (end) => `  <script>${script}</script>\n    ${styles}\n  ${end}`)
    .replace('<div id="root"></div>', (root) => `${root}\n    ${drawn}`);
  writeFileSync(file, withPolicy(page, pagePolicy([script])));
}

/** What the page at a drawn address loads. */
function pageOf(address: string): readonly string[] {
  if (address.startsWith('#story=')) return PAGES.story;
  return address.startsWith('#question=') ? PAGES.questions : PAGES.play;
}

/**
 * Finds the files of parts that load when they are first shown, but are in a drawing: style sheets for what no sheet of
 * the page styles, and their scripts.
 */
function partFinder(folder: string, { needs }: Manifest) {
  const sheets = new Set(
    Object.values(needs)
      .flat()
      .filter((path) => path.endsWith('.css')),
  );
  const styled = new Map<string, ReadonlySet<string>>();
  for (const path of sheets) {
    const names = readFileSync(join(folder, path), 'utf8').matchAll(/\.([a-z][\w-]*)/g);
    styled.set(path, new Set([...names].map(([, name]) => name)));
  }
  return (html: string, loaded: readonly string[]): readonly string[] => {
    const names = [...html.matchAll(/ class="([^"]*)"/g)].flatMap(([, all]) => all.split(' '));
    const isStyledBy = (name: string) => (path: string) => styled.get(path)?.has(name) === true;
    const missing = names.filter((name) => !loaded.some(isStyledBy(name)));
    const found = [...sheets].filter((path) => missing.some((name) => isStyledBy(name)(path)));
    const scripts = Object.keys(needs).filter((path) => needs[path].some((sheet) => found.includes(sheet)));
    return [...found, ...scripts];
  };
}

/** The link stays, so that the page does not load the styles again. */
function stylesOf(folder: string, path: string): string {
  const styles = readFileSync(join(folder, path), 'utf8').replaceAll('url(./', `url(./${dirname(path)}/`);
  return `<style>${styles.trim()}</style>\n    <link rel="stylesheet" disabled href="./${path}" />`;
}
