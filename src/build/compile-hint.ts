import type { Plugin } from 'vite';

/**
 * As a script's first line, this tells Chromium to compile all of it on a background thread. Otherwise, Chromium
 * compiles each function on the main thread at its first call, which is nearly half of a page's start-up time.
 */
export const COMPILE_HINT = '//# allFunctionsCalledOnLoad\n';

/** Adds the hint to the site's chunks. `output.postBanner` can't, because Vite later puts its preload list above that. */
export const compileHintPlugin = (): Plugin => ({
  name: 'raftarium:compile-hint',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      for (const file of Object.values(bundle)) if (file.type === 'chunk') file.code = COMPILE_HINT + file.code;
    },
  },
});
