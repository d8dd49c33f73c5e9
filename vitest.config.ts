import { randomInt } from 'node:crypto';
import { setFlagsFromString } from 'node:v8';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { PREACT_ALIAS, SITE_URL_DEFINE } from './src/build/build-options.ts';

const SLOW = '**/*.slow.test.ts';
const DOM = '**/*.dom.test.{ts,tsx}';
/** The embed tests, which run on Preact. The package's React component is excluded because it uses real React. */
const EMBED = 'src/embed/**/!(react|*.slow).test.{ts,tsx}';

// The `full` mode runs every case instead of a sample. The `golden` mode rewrites the golden files
// and inline snapshots.
export default defineConfig(({ mode }) => {
  if (process.env.RAFTARIUM_SEED === 'random') {
    process.env.RAFTARIUM_SEED = String(randomInt(2, 1e9));
    console.log(`RAFTARIUM_SEED=${process.env.RAFTARIUM_SEED}`);
  }
  // Projects do not inherit the mode.
  if (mode === 'full') process.env.RAFTARIUM_FULL = '1';
  if (mode === 'golden') process.env.RAFTARIUM_GOLDEN = 'write';
  // Short tests rarely repay the time that V8 spends on inlining, and its compiler competes with the workers for cores.
  // Threads can't take V8's flags in `execArgv`.
  if (mode !== 'full') setFlagsFromString('--no-turbo-inlining');
  return {
    define: SITE_URL_DEFINE,
    plugins: [react()],
    test: {
      update: mode === 'golden',
      setupFiles: ['src/testing/setup.ts'],
      // Vitest replaces CSS with empty strings by default, but figures and drawings need their inlined styles.
      css: { include: [/\?inline$/] },
      // A full test may play a whole tour frame by frame.
      testTimeout: process.env.RAFTARIUM_FULL ? 300_000 : 60_000,
      // Sharing modules between a worker's test files halves the run time. Tests must not leave module state behind.
      isolate: false,
      pool: 'threads',
      // The default leaves one core idle, which is half of a small machine.
      maxWorkers: '100%',
      // Node's built-in `localStorage` would shadow happy-dom's.
      execArgv: ['--no-experimental-webstorage'],
      // A worker restarts whenever the test environment changes, so each project uses a single environment.
      projects: [
        {
          extends: true,
          test: { name: 'unit', include: ['{src,e2e}/**/*.test.{ts,tsx}'], exclude: [SLOW, DOM, EMBED] },
        },
        { extends: true, test: { name: 'dom', include: [`src/${DOM}`], environment: 'happy-dom' } },
        { extends: true, test: { name: 'slow', include: [`src/${SLOW}`] } },
        {
          extends: true,
          resolve: { alias: PREACT_ALIAS },
          // Aliases only apply to libraries that Vite transforms.
          test: {
            name: 'embed',
            include: [EMBED],
            environment: 'happy-dom',
            server: { deps: { inline: ['zustand', 'framer-motion'] } },
          },
        },
      ],
    },
  };
});
