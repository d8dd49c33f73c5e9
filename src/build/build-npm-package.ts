/**
 * Builds the npm package. `lib/` gets the modules, their types, and the CLI. Everything is bundled, so the package has
 * no dependencies.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { build, type InlineConfig } from 'vite';
import { treeshakeOptions } from './build-options.ts';

const FOLDER = 'lib';

/** The modules, by their names in the `exports` of `package.json`. */
const MODULES: Readonly<Record<string, string>> = {
  index: 'src/index.ts',
  react: 'src/embed/react/react.tsx',
  element: 'src/embed/element/npm-element-entry.ts',
  remark: 'src/markdown/remark.ts',
  scenario: 'src/scenario.ts',
  'markdown-it': 'src/markdown/markdown-it.ts',
};

const COMMON: InlineConfig = {
  configFile: false,
  logLevel: 'error',
  publicDir: false,
  define: { 'process.env.NODE_ENV': '"production"' },
};

/**
 * Lets the bundler drop the contexts and caches that the text modules create, because nothing in the package uses them.
 */
const TREESHAKE = {
  ...treeshakeOptions,
  manualPureFunctions: [...treeshakeOptions.manualPureFunctions, 'createLazyCache', 'createContext'],
  moduleSideEffects: [{ external: true, sideEffects: false }],
};

/** Keeps the names and line breaks of the code that runs in Node, so that its stack traces can be read. */
const READABLE = {
  minify: { compress: true, mangle: false, codegen: { removeWhitespace: false } },
  comments: false,
} as const;

/** @param peers matches the imports to leave unbundled. Only the modules for browsers have any. */
async function buildLibrary(entry: Record<string, string>, format: 'es' | 'cjs', peers?: RegExp) {
  const ending = format === 'es' ? 'js' : 'cjs';
  const chunkFileNames = `parts/${Object.keys(entry)[0]}-[name].${ending}`;
  await build({
    ...COMMON,
    build: {
      outDir: FOLDER,
      emptyOutDir: false,
      target: 'es2022',
      lib: { entry, formats: [format], fileName: (_, name) => `${name}.${ending}`, cssFileName: 'unused' },
      rolldownOptions: {
        external: peers,
        treeshake: TREESHAKE,
        output: {
          ...(peers === undefined ? READABLE : { minify: true }),
          chunkFileNames,
          codeSplitting: { groups: [EMBED_GROUP, FIGURE_GROUP] },
        },
      },
    },
  });
  // The style sheet is not needed: figures and drawings include the stage's styles as text.
  rmSync(join(FOLDER, 'unused.css'), { force: true });
}

export async function main(): Promise<number> {
  rmSync(FOLDER, { recursive: true, force: true });
  const { element, react, ...forNode } = MODULES;
  await buildLibrary({ react, element }, 'es', REACT);
  await buildLibrary({ react, element }, 'cjs', REACT);
  await buildLibrary(forNode, 'cjs');
  // One build for the library and the CLI, so that they share the engine's chunks.
  await build({
    ...COMMON,
    ssr: { noExternal: true, resolve: { conditions: ['module', 'browser'] } },
    build: {
      ssr: true,
      outDir: FOLDER,
      emptyOutDir: false,
      target: 'es2022',
      rolldownOptions: {
        input: { ...forNode, 'cli/raftarium': 'src/cli/bin.ts' },
        // The CLI needs the titles of chapters, but not their scripts.
        external: [/^\.\/scripts\//],
        preserveEntrySignatures: 'strict',
        treeshake: TREESHAKE,
        output: {
          ...READABLE,
          entryFileNames: '[name].js',
          chunkFileNames: 'parts/[name].js',
          codeSplitting: { groups: GROUPS },
        },
      },
    },
  });
  writeTypes();
  return 0;
}

/** The components' peer dependencies. `draw` must work without them, so it bundles its own copy of React's elements. */
const REACT = /^react(-dom)?(\/|$)/;

/** A chunk for the code that the embed's component and element need, which keeps it out of the figure's file. */
const EMBED_GROUP = {
  name: 'embed',
  test: /\/src\/embed\/(protocol|element)\/(?!npm-)/,
  priority: 4,
};

/** The figure gets its own file, so that bundlers can leave it out of apps that have no figures. */
const FIGURE_GROUP = { name: 'figure', test: /\/src\/embed\/react\/Figure\.tsx$/ };

/**
 * The chunks for the ES build of the library and the CLI. Each also includes its modules' imports. Worker threads load
 * a second copy of the chunk that holds `node-worker-pool.ts`.
 */
const GROUPS = [
  { name: 'engine', test: /\/src\/index\.ts$/, priority: 4 },
  { name: 'converter', test: /\/src\/scenario\.ts$/, priority: 3 },
  { name: 'protocols', test: /\/src\/engine\/(protocols|invariants)\//, priority: 2 },
  { name: 'texts', test: /\/src\/(i18n|content)\//, priority: 1 },
  { name: 'commands', test: /\/src\/(engine|diagnose|lab|user-code|workers|cli\/node-worker-pool)/ },
];

/** Writes the type declarations. They are CommonJS declarations, which work for `import` too. */
function writeTypes(): void {
  const made = mkdtempSync(join(tmpdir(), 'raftarium-types-'));
  try {
    const command = ['node_modules/typescript/bin/tsc', '-p', 'src/tsconfig.package.json', '--outDir', made];
    // tsc also reports errors about unnamed types in inner modules. They matter only if a declaration is missing.
    const { stdout: complaints } = spawnSync(process.execPath, command, { encoding: 'utf8' });
    for (const [name, source] of Object.entries(MODULES)) {
      const entry = source.replace(/^src\/|\.tsx?$/g, '');
      try {
        copyTypes(made, entry);
      } catch (cause) {
        throw new Error(`The types of ${source} are incomplete.\n${complaints}`, { cause });
      }
      const types = `'./types/${entry}.cjs'`;
      // A plugin is the default export for `import`, and the module itself for `require`.
      const [forImport, forRequire] = entry.startsWith('markdown/')
        ? [
            `import plugin from './${name}.cjs';\nexport default plugin;`,
            `import types = require(${types});\nexport = types.default;`,
          ]
        : [`export * from ${types};`, `export * from ${types};`];
      writeFileSync(join(FOLDER, `${name}.d.ts`), `${forImport}\n`);
      writeFileSync(join(FOLDER, `${name}.d.cts`), `${forRequire}\n`);
    }
  } finally {
    rmSync(made, { recursive: true });
  }
}

/** Copies the type declarations of a module and its imports, completing the import paths as Node requires. */
function copyTypes(made: string, entry: string): void {
  const reached = new Set([entry]);
  for (const path of reached) {
    const text = readFileSync(join(made, `${path}.d.ts`), 'utf8');
    const full = (name: string) => {
      const target = join(dirname(path), name).replaceAll('\\', '/');
      const isFile = existsSync(join(made, `${target}.d.ts`));
      reached.add(isFile ? target : `${target}/index`);
      return isFile ? name : `${name.replace(/\/$/, '')}/index`;
    };
    const file = resolve(FOLDER, 'types', `${path}.d.cts`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(
      file,
      text.replace(/(from |import\()(['"])(\.[^'"]*)\2/g, (_, before, quote, name) => {
        return `${before}${quote}${full(name)}.cjs${quote}`;
      }),
    );
  }
}
