// npm runs this before packing, and after installing this project from git. Both need a build. `npm ci`, `npm start`
// and `npm test` do not.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const steps = [
  ['src/build/check-node.mjs'],
  ['node_modules/vite/bin/vite.js', 'build', '--mode', 'package', '--logLevel', 'warn'],
  ['src/cli/run.mjs', 'src/build/build-npm-package.ts'],
];
// The first `npx raftarium` in a clone runs this again, silently, even though `npm install` has just built everything.
const isBuilt = process.env.npm_command === 'exec' && ['dist/sw.js', 'lib/licences.txt'].every(existsSync);
if (process.env.npm_command !== 'ci' && !isBuilt) {
  // Send the build's output to stderr, so that it doesn't corrupt the output of commands like `npm pack --json`.
  const stdio = ['ignore', process.stderr, process.stderr];
  process.exitCode = steps.every((step) => spawnSync(process.execPath, step, { stdio }).status === 0) ? 0 : 1;
}
