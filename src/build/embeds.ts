/** Builds the files that other pages load: `embed.html` with its modules, and the scripts beside it. */
import { readFileSync } from 'node:fs';
import { build, type InlineConfig, type Plugin, type Rolldown } from 'vite';
import type { EarlyFiles, RunsIn } from '../embed/modules.ts';
import type { DrawnEmbeds } from '../page/shared/drawn.ts';
import { splitting } from './code-splitting.ts';
import {
  BY_PARAMETER,
  EMBEDS,
  FIRST_OF_EMBEDS,
  filesFor,
  LANGUAGES,
  type Loads,
  SOON_IN_EMBEDS,
  USUAL_IN_EMBEDS,
} from './loads.ts';
import { filesOf, type Manifest, manifestOf } from './manifest.ts';
import { embedPage } from './policy.ts';
import { loadScenarios, scenarioFiles } from './scenario-files.ts';
import { COMPILE_AHEAD, LIGHT, namesIn, SITE, TARGET, treeshake } from './target.ts';

const ENTRY = 'src/embed/main.tsx';

/** Runs first in `embed.html`. */
export const START = 'embed-start.js';

/** Replaced as soon as the pictures are drawn, which takes as long as the rest of the build. */
const NOT_DRAWN = 'const DRAWN = null;';

export function withDrawings(start: string, drawn: DrawnEmbeds): string {
  return start.replace(NOT_DRAWN, () => `const DRAWN = ${JSON.stringify(drawn)};`);
}

/** Scripts with fixed names. Each is a single file without imports. */
const SCRIPTS: Readonly<Record<string, string>> = {
  'embed.js': 'src/embed/element.ts',
  'embed-deck.js': 'src/embed/beside-deck.ts',
  [START]: 'src/embed/start.ts',
  'old-browser.js': 'src/page/old-browser.ts',
};

/** These must also run in old browsers, to show a message there. */
const FOR_OLD = [START, 'old-browser.js'];

const COMMON: InlineConfig = {
  configFile: false,
  logLevel: 'error',
  base: './',
  publicDir: false,
  resolve: { alias: LIGHT },
};

const outputOf = async (config: InlineConfig) =>
  [await build(config)].flat().flatMap((built) => (built as Rolldown.RolldownOutput).output);

/** Builds a source with all that it imports as one classic script. */
export async function bundle(
  source: string,
  target: string | string[] = TARGET,
  plugins: Plugin[] = [],
): Promise<string> {
  const rolldownOptions = { input: source, treeshake, output: { format: 'iife', codeSplitting: false } } as const;
  const build = { target, write: false, modulePreload: false, rolldownOptions };
  const [script] = await outputOf({ ...COMMON, define: SITE, plugins, build });
  return script.type === 'chunk' ? script.code : '';
}

export async function buildScript(name: string, early: EarlyFiles = {}, runs: RunsIn = []): Promise<string> {
  const code = await bundle(SCRIPTS[name], FOR_OLD.includes(name) ? 'es2015' : TARGET);
  const files = `const FILES = ${JSON.stringify(early)}, RUNS = ${JSON.stringify(runs)};`;
  return name === START ? `${files}\n${NOT_DRAWN}\n${code}` : code;
}

/** Less than for the page: a post can have several embeds, and brings a page of its own. In bytes. */
const REQUEST = 500;

/** Embeds load Raft and a scenario only to show them. Their threads are those of the page, and have Raft. */
const later: Plugin = {
  name: 'raftarium:later',
  enforce: 'pre',
  resolveId(source, importer) {
    return ['./usual-kit', './scenarios/by-id'].includes(source) ? this.resolve(`${source}-later`, importer) : null;
  },
};

/** Of the modules of the embed, which `src/embed/modules.ts` loads. */
const modulesWith = (codeSplitting?: Rolldown.CodeSplittingOptions): InlineConfig => ({
  ...COMMON,
  plugins: [later],
  // Threads have the same files as those of the page, whose address is known.
  worker: { format: 'es' },
  experimental: { renderBuiltUrl: (file) => ({ runtime: JSON.stringify(`./${file}`) }) },
  define: { ...SITE, 'import.meta.url': 'document.baseURI', 'process.env.NODE_ENV': '"production"' },
  build: {
    target: TARGET,
    write: false,
    // Strict policies forbid styles that a script adds, so the styles are files.
    cssCodeSplit: true,
    lib: { entry: ENTRY, formats: ['cjs'] },
    rolldownOptions: {
      preserveEntrySignatures: false,
      treeshake,
      output: {
        ...namesIn('embed'),
        codeSplitting,
      },
    },
  },
});

/** A module as a classic script. The parentheses make all browsers compile its outer function at once. */
const scriptOf = (needs: readonly string[], code: string): string =>
  `${COMPILE_AHEAD}\nembedModule(${JSON.stringify(needs)},(function(require,exports){"use strict";${code}\n}))`;

const scriptsOf = ({ needs }: Manifest, file: string) => needs[file].filter((one) => one.endsWith('.js'));

/** The styles of a module come after those of what it imports. */
const stylesOf = (manifest: Manifest, file: string): ReadonlySet<string> =>
  new Set([
    ...scriptsOf(manifest, file).flatMap((one) => [...stylesOf(manifest, one)]),
    ...manifest.needs[file].filter((one) => one.endsWith('.css')),
  ]);

/** Embeds load no fonts. */
const withoutFonts = (styles: string) => styles.replaceAll(/@font-face\s*\{[^}]*url\([^}]*\}/g, '');

/** Adds `embed.html` and the scripts to the build. The development server serves the page directly, with React. */
export function embeds(): Plugin {
  return {
    name: 'raftarium:embeds',
    configureServer(server) {
      server.middlewares.use((request, response, next) => {
        const name = /\/([\w-]+\.js)(\?|$)/.exec(request.url ?? '')?.[1] ?? '';
        if (!Object.hasOwn(SCRIPTS, name)) return next();
        buildScript(name).then((code) => {
          response.setHeader('Content-Type', 'text/javascript');
          response.end(code);
        }, next);
      });
    },
    async generateBundle() {
      // Whatever is loaded by itself belongs to Raft, too, except for what another protocol asks for.
      const { protocol, ...usual }: Loads = { soon: SOON_IN_EMBEDS, ...BY_PARAMETER };
      const withUsual = Object.entries(usual).map(([name, loaded]) => [name, [...USUAL_IN_EMBEDS, ...loaded]]);
      const loads = { ...EMBEDS, protocol, ...Object.fromEntries(withUsual) };
      const files = await outputOf(modulesWith(await splitting(modulesWith(), ENTRY, loads, REQUEST)));
      const manifest = manifestOf(files.filter((file) => file.type === 'chunk'));
      const emit = (fileName: string, source: string | Uint8Array) =>
        this.emitFile({ type: 'asset', fileName, source });
      const entry = manifest.sources[ENTRY];
      const [styles] = manifest.needs[entry].filter((file) => file.endsWith('.css'));
      emit('embed.html', embedPage(readFileSync('embed.html', 'utf8'), entry, styles));
      const runs = scenarioFiles(await loadScenarios());
      for (const { fileName, code } of runs) emit(fileName, scriptOf([], code));
      emit('.vite/embed.json', JSON.stringify(manifest));
      for (const file of files) {
        const { fileName } = file;
        if (file.type === 'asset') {
          emit(fileName, fileName.endsWith('.css') ? withoutFonts(String(file.source)) : file.source);
        } else {
          const needs = [...stylesOf(manifest, fileName), ...scriptsOf(manifest, fileName)].filter(
            (one) => one !== styles,
          );
          emit(fileName, scriptOf(needs, file.code));
        }
      }
      // Slides to take away bring them all. Threads need a server.
      const own = [...files, ...runs].flatMap(({ fileName }) => (fileName.startsWith('embed/') ? fileName : []));
      emit('embed-files.json', JSON.stringify(own));
      const named = filesOf(manifest, ENTRY);
      const early = Object.fromEntries(
        LANGUAGES.map((folder) => {
          const loads = { first: FIRST_OF_EMBEDS, usual: USUAL_IN_EMBEDS, soon: SOON_IN_EMBEDS, ...BY_PARAMETER };
          const always = new Set([...named, ...filesFor(manifest, ENTRY, FIRST_OF_EMBEDS, folder)]);
          const files = Object.entries(loads).map(([parameter, loaded]) => [
            parameter,
            filesFor(manifest, ENTRY, loaded, folder).filter(
              (file) => !(parameter === 'first' ? named : always).has(file),
            ),
          ]);
          return [folder, Object.fromEntries(files)];
        }),
      );
      const runsIn = runs.map(({ first, fileName }) => [first, fileName] as const);
      for (const name of Object.keys(SCRIPTS)) emit(name, await buildScript(name, early, runsIn));
    },
  };
}
