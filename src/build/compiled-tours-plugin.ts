import { readFileSync } from 'node:fs';
import { type Plugin, runnerImport } from 'vite';

const QUERY = /\?raw&compiled$/;

type Compiler = typeof import('../content/tours/compile-tour');
let compiler: Promise<{ module: Compiler }> | undefined;

/** Compiles the tours at build time, so that a reader's phone neither loads the compiler nor runs it. */
export const compiledToursPlugin = (): Plugin => ({
  name: 'raftarium:compiled-tours',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: QUERY },
    async handler(id) {
      compiler ??= runnerImport<Compiler>('./src/content/tours/compile-tour.ts', { configFile: false });
      const tour = (await compiler).module.compileTour(readFileSync(id.replace(QUERY, ''), 'utf8'));
      return { code: `export default JSON.parse(${JSON.stringify(JSON.stringify(tour))})`, moduleType: 'js' };
    },
  },
});
