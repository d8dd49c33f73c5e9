/** Builds the files that other pages load: `embed.html` with its chunks, and the scripts with fixed names. */
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import type { InlineConfig, Plugin, Rolldown } from 'vite';
import type { PrerenderedEmbeds } from '../store/loading/prerendered.ts';
import { BROWSER_TARGETS, PREACT_ALIAS, SITE_URL_DEFINE, treeshakeOptions } from './build-options.ts';
import { bundleScript, viteBuildInMemory } from './bundle-script.ts';
import { checkChunkGroups, EMBED_CHUNKS } from './chunk-groups.ts';
import { COMPILE_HINT } from './compile-hint.ts';
import { compiledToursPlugin } from './compiled-tours-plugin.ts';
import { embedPageWithCsp } from './content-security-policy.ts';
import { licenses } from './licenses.ts';
import { cachedUntilEdit, serveGenerated } from './serve-generated.ts';

/** The script that runs first in `embed.html`. */
export const EMBED_BOOTSTRAP_FILE = 'embed-start.js';

/** A placeholder that's replaced once the embeds have been prerendered. */
const NOT_PRERENDERED = 'const PRERENDERED = null;';

export function inlinePrerenderedEmbeds(start: string, embeds: PrerenderedEmbeds): string {
  return start.replace(NOT_PRERENDERED, () => `const PRERENDERED = ${JSON.stringify(embeds)};`);
}

/** Scripts with fixed names. Each is a single file without imports. */
const SCRIPTS: Readonly<Record<string, string>> = {
  'embed.js': 'src/embed/element/element-script-entry.ts',
  'embed-deck.js': 'src/embed/slides/deck-script.ts',
  [EMBED_BOOTSTRAP_FILE]: 'src/embed/frame/loader/bootstrap.ts',
  'old-browser.js': 'src/embed/frame/loader/old-browser-warning.ts',
};

/** These scripts must also run in old browsers, to show a message there. */
const FOR_OLD_BROWSERS = [EMBED_BOOTSTRAP_FILE, 'old-browser.js'];

export async function buildEmbedScript(name: string): Promise<string> {
  const code = await bundleScript(SCRIPTS[name], FOR_OLD_BROWSERS.includes(name) ? 'es2015' : BROWSER_TARGETS);
  return name === EMBED_BOOTSTRAP_FILE ? `${NOT_PRERENDERED}\n${code}` : code;
}

/** The chunks are CommonJS, which `src/embed/frame/loader/module-loader.ts` runs. */
const CHUNKS: InlineConfig = {
  plugins: [checkChunkGroups(EMBED_CHUNKS), compiledToursPlugin()],
  resolve: { alias: PREACT_ALIAS },
  // Workers load from the site's origin, so they can be ES modules.
  worker: { format: 'es' },
  experimental: { renderBuiltUrl: (file) => ({ runtime: JSON.stringify(`./${file}`) }) },
  define: {
    ...SITE_URL_DEFINE,
    'import.meta.env.RAFTARIUM_EMBED': 'true',
    'import.meta.url': 'document.baseURI',
    'process.env.NODE_ENV': '"production"',
  },
  build: {
    // A strict Content Security Policy blocks inline styles added by scripts, so emit CSS files.
    cssCodeSplit: true,
    lib: { entry: 'src/embed/frame/main.tsx', formats: ['cjs'] },
    rolldownOptions: {
      preserveEntrySignatures: false,
      treeshake: treeshakeOptions,
      output: {
        entryFileNames: 'embed/[name]-[hash].js',
        chunkFileNames: 'embed/[name]-[hash].js',
        assetFileNames: 'embed/[name]-[hash][extname]',
        codeSplitting: { groups: EMBED_CHUNKS },
      },
    },
  },
};

/** Wraps a chunk as a classic script. The parentheses make browsers compile the wrapper function eagerly. */
const asClassicScript = (dependencies: readonly string[], code: string): string =>
  `${COMPILE_HINT}embedModule(${JSON.stringify(dependencies)},(function(require,exports){"use strict";${code}\n}))`;

/** The scripts and style sheets that a chunk imports, directly or not. Its own styles come last. */
function dependenciesOf(chunk: Rolldown.OutputChunk, chunks: readonly Rolldown.OutputChunk[]): string[] {
  const files = new Set<string>();
  const visit = ({ imports, viteMetadata }: Rolldown.OutputChunk) => {
    for (const other of chunks) {
      if (!imports.includes(other.fileName) || files.has(other.fileName)) continue;
      files.add(other.fileName);
      visit(other);
    }
    for (const sheet of viteMetadata?.importedCss ?? []) files.add(sheet);
  };
  visit(chunk);
  return [...files];
}

/** Removes the `@font-face` rules that would download a font, because embeds load none. */
const withoutFonts = (styles: string) => styles.replaceAll(/@font-face\s*\{[^}]*url\([^}]*\}/g, '');

/** `embed.html`, its chunks, and the list of those chunks. */
async function buildFrame() {
  const built = new Map<string, string | Uint8Array>();
  const files = await viteBuildInMemory(CHUNKS);
  const chunks = files.filter((file) => file.type === 'chunk');
  const entry = chunks.find(({ isEntry }) => isEntry) as Rolldown.OutputChunk;
  const initial = dependenciesOf(entry, chunks);
  const sheets = initial.filter((file) => file.endsWith('.css'));
  const scripts = [entry.fileName, ...initial.filter((file) => file.endsWith('.js'))];
  built.set('embed.html', embedPageWithCsp(readFileSync('embed.html', 'utf8'), scripts, sheets));
  for (const file of files) {
    const { fileName } = file;
    if (file.type === 'asset') {
      built.set(fileName, fileName.endsWith('.css') ? withoutFonts(String(file.source)) : file.source);
    } else {
      const dependencies = dependenciesOf(file, chunks).filter((one) => !sheets.includes(one));
      built.set(fileName, asClassicScript(dependencies, file.code));
    }
  }
  built.set('embed-files.json', JSON.stringify(files.map(({ fileName }) => fileName)));
  return built;
}

/**
 * Whether a script is fetching the file for a ZIP download of an embed or slides. Downloads have to work without the
 * development server, so they get the built `embed.html` instead of the source version.
 */
const isForDownload = (name: string, { headers }: IncomingMessage): boolean =>
  name === 'embed.html' ? headers.accept === '*/*' : name === 'embed-files.json' || /^(embed|assets)\//.test(name);

export const embedPlugin = (): Plugin => ({
  name: 'raftarium:embeds',
  configureServer(server) {
    const frame = cachedUntilEdit(server, buildFrame);
    serveGenerated(server, isForDownload, async (name) => (await frame()).get(name));
    serveGenerated(server, (name) => Object.hasOwn(SCRIPTS, name), buildEmbedScript);
    serveGenerated(server, (name) => name === 'licences.txt', licenses);
  },
  async generateBundle() {
    const emit = (fileName: string, source: string | Uint8Array) => this.emitFile({ type: 'asset', fileName, source });
    for (const [name, source] of await buildFrame()) emit(name, source);
    emit('licences.txt', licenses());
    for (const name of Object.keys(SCRIPTS)) emit(name, await buildEmbedScript(name));
  },
});
