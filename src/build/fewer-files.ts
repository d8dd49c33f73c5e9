import type { Plugin } from 'vite';
import { splitting } from './code-splitting.ts';
import { BY_FIELD, LATER, OTHER_PAGES, PAGES } from './loads.ts';
import { scenarioData } from './scenario-files.ts';

/** About what arrives on a phone while it asks for another file, in bytes. */
const REQUEST = 6_000;

/** Tells the bundler which code of the page to put together. */
export const fewerFiles = (): Plugin => ({
  name: 'raftarium:fewer-files',
  apply: 'build',
  async config({ base, define, resolve, build }) {
    const loads = { ...PAGES, ...OTHER_PAGES, ...BY_FIELD, ...LATER };
    const codeSplitting = await splitting(
      { base, define, resolve, build, plugins: [scenarioData()] },
      'src/main.tsx',
      loads,
      REQUEST,
    );
    return { build: { rolldownOptions: { output: { codeSplitting } } } };
  },
});
