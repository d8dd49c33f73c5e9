import type { Plugin } from 'vite';
import { OLDEST } from '../i18n/browsers.ts';

/** The public address of the page, if the build knows it. QR codes use it when the page is opened as a file. */
export const SITE = { 'import.meta.env.RAFTARIUM_SITE': JSON.stringify(process.env.RAFTARIUM_SITE ?? '') };

/** The browsers that bundles support. */
export const TARGET = Object.entries({ ...OLDEST, edge: OLDEST.chrome }).map(([name, version]) => `${name}${version}`);

/**
 * A file that begins with this is compiled as a whole, on another thread, while it arrives. Otherwise Chrome compiles each
 * function when it is first called, while the reader waits for it.
 */
export const COMPILE_AHEAD = '//# allFunctionsCalledOnLoad';

/** Not as a banner: Vite writes its own lines before that. */
export const compileAhead = (): Plugin => ({
  name: 'raftarium:compile-ahead',
  generateBundle: {
    order: 'post',
    handler(_, files) {
      for (const file of Object.values(files)) if (file.type === 'chunk') file.code = `${COMPILE_AHEAD}\n${file.code}`;
    },
  },
});

/** The names of built files. Hashes do not compress, and files name each other thousands of times, so they are short. */
export function namesIn(folder: string) {
  const name = `${folder}/[name]-[hash:7]`;
  return {
    entryFileNames: `${name}.js`,
    chunkFileNames: `${name}.js`,
    assetFileNames: `${name}[extname]`,
    hashCharacters: 'hex',
  } as const;
}

/** These are called when a file loads, and not everything that imports the file uses what they make. */
export const treeshake = {
  manualPureFunctions: [
    'partOf',
    'Blur2',
    'bisector',
    'shuffler',
    'LRParser',
    'ContextTracker',
    'ExternalTokenizer',
    'LocalTokenGroup',
  ],
  propertyReadSideEffects: false,
  unknownGlobalSideEffects: false,
} as const;

/** Builds use Preact instead of React, which is five times as large. */
export const LIGHT = [
  { find: /^react-dom\/client$/, replacement: 'preact/compat/client' },
  { find: /^react\/jsx-runtime$/, replacement: 'preact/jsx-runtime' },
  { find: /^react(-dom)?$/, replacement: 'preact/compat' },
];
