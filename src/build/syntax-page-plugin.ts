import type { Plugin } from 'vite';
import { SYNTAX_PAGE } from '../site/editor/syntax-page.ts';
import { serveGenerated } from './serve-generated.ts';

const FILE = 'llms.txt';

/** Publishes the page on writing scenarios where chat assistants look for one. */
export const syntaxPagePlugin = (): Plugin => ({
  name: 'raftarium:syntax-page',
  configureServer(server) {
    serveGenerated(
      server,
      (name) => name === FILE,
      () => SYNTAX_PAGE,
    );
  },
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: FILE, source: SYNTAX_PAGE });
  },
});
