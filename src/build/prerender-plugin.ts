/** Lets the site show its first picture before any script arrives: inlines the styles and prerendered HTML. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { prerenderedFileOf } from '../store/loading/prerendered.ts';
import { LANGUAGE_FOLDERS } from './build-options.ts';
import { bundleScript } from './bundle-script.ts';
import { siteCsp as pagePolicy, withCspMeta } from './content-security-policy.ts';
import { EMBED_BOOTSTRAP_FILE, inlinePrerenderedEmbeds } from './embed-plugin.ts';
import type { PrerenderedPages } from './prerender-child-process.ts';
import { runRenderer } from './run-renderer.ts';

/** @param deepLinks whether to also prerender every chapter, question, and scenario, which takes minutes */
export const prerenderPlugin = ({ deepLinks }: { readonly deepLinks: boolean }): Plugin => ({
  name: 'raftarium:prerender',
  apply: 'build',
  transformIndexHtml: (_, { bundle = {} }) =>
    appChunks(bundle).map((file) => ({
      tag: 'link',
      attrs: { rel: 'modulepreload', crossorigin: true, href: `./${file}` },
      injectTo: 'head',
    })),
  writeBundle: {
    sequential: true,
    async handler({ dir = 'dist' }) {
      const all = await Promise.all(LANGUAGE_FOLDERS.map((folder) => renderIn(folder, deepLinks)));
      const start = join(dir, EMBED_BOOTSTRAP_FILE);
      const html = Object.assign({}, ...all.map(({ embeds }) => embeds.html));
      writeFileSync(start, inlinePrerenderedEmbeds(readFileSync(start, 'utf8'), { ...all[0].embeds, html }));
      await writePages(
        dir,
        all.flatMap(({ pages }) => pages),
      );
    },
  },
});

/** The chunks that every page needs. Vite doesn't preload them, because `src/main.tsx` imports them dynamically. */
function appChunks(bundle: Rolldown.OutputBundle): string[] {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const app = chunks.find(({ name }) => name === 'app');
  const entry = chunks.find(({ isEntry }) => isEntry);
  if (app === undefined || entry === undefined) throw new Error('The build has no chunk named "app".');
  return [app.fileName, ...app.imports].filter((file) => file !== entry.fileName && !entry.imports.includes(file));
}

const renderIn = (languageFolder: string, deepLinks: boolean) =>
  runRenderer<PrerenderedPages>('src/build/prerender-child-process.ts', languageFolder, deepLinks ? 'deep-links' : '');

/** Inlines the home page in `index.html`, and writes each of the other pages to its own file. */
async function writePages(dir: string, pages: PrerenderedPages['pages']): Promise<void> {
  const home = pages.filter(({ address }) => address === '#home');
  const others = pages.filter((page) => !home.includes(page));
  for (const { address, language, html } of others) {
    const file = join(dir, prerenderedFileOf(address, language));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, html);
  }
  const addresses = new Set(others.map(({ address }) => address));
  const code = await bundleScript('src/site/shell/show-prerendered.ts');
  const script = `const PRERENDERED = ${JSON.stringify([...addresses])};\n${code}`;
  // Store the variants in script elements, so that the browser only parses the one that it shows.
  const templates = home.map(
    ({ language, form, html }) => `<script type="text/html" lang="${language}" data-form="${form}">${html}</script>`,
  );
  const file = join(dir, 'index.html');
  const html = readFileSync(file, 'utf8')
    .replace(/<link rel="stylesheet"[^>]* href="\.\/([^"]+)">/, (_, path) => {
      return `<script>${script}</script>\n    ${inlineStyles(dir, path)}`;
    })
    .replace('<div id="root"></div>', (root) => [root, ...templates].join('\n    '));
  writeFileSync(file, withCspMeta(html, pagePolicy([script])));
}

/**
 * Inlines a style sheet. The disabled link is a fallback that `src/main.tsx` enables if the host forbids inline styles.
 */
function inlineStyles(dir: string, path: string): string {
  const styles = readFileSync(join(dir, path), 'utf8').replaceAll('url(./', `url(./${dirname(path)}/`);
  return `<style>${styles.trim()}</style>\n    <link rel="stylesheet" disabled href="./${path}" />`;
}
