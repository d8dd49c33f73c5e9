import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import {
  besideThePage,
  compileAhead,
  embeds,
  fewerFiles,
  LIGHT,
  manifest,
  namesIn,
  ownCode,
  SITE,
  scenarioData,
  TARGET,
  treeshake,
} from './src/build/index.ts';

export default defineConfig(({ command, mode }) => ({
  // A relative base lets the built page work from any sub-path.
  base: './',
  define: SITE,
  resolve: { alias: command === 'build' ? LIGHT : [] },
  plugins: [react(), scenarioData(), fewerFiles(), compileAhead(), embeds(), ownCode(), manifest(), besideThePage()],
  build: {
    target: TARGET,
    // The code editor is one large part, and loads on its page alone.
    chunkSizeWarningLimit: 600,
    // The first script in the page asks for what it needs. Lists for everything else would be a tenth of the code.
    modulePreload: false,
    rolldownOptions: { treeshake, output: namesIn('assets') },
  },
  worker: { format: 'es' },
  test: {
    // Component tests choose happy-dom with a docblock at the top of the file.
    environment: 'node',
    include: ['src/**/*.test.{ts,tsx}', 'e2e/**/*.test.ts'],
    exclude: ['**/node_modules/**', 'e2e/**/*.spec.ts'],
    setupFiles: ['src/testing/seed.ts'],
    testTimeout: 30_000,
    // Modules are loaded once for all files of a worker: nothing here keeps what a test changes, and loading was the larger part.
    isolate: false,
    // Threads pass modules on faster than processes.
    pool: 'threads',
    // One fewer than there are cores would be half of a small machine.
    maxWorkers: '100%',
    // The mode `golden` rewrites the golden files, on systems without `VAR=value command` too.
    env: mode === 'golden' ? { RAFTARIUM_GOLDEN: 'write' } : {},
  },
}));
