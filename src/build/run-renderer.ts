import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Runs a TypeScript file's `main` in its own process and returns the JSON that it prints. */
export async function runRenderer<Result>(file: string, ...args: string[]): Promise<Result> {
  // React's `act` exists only in development.
  const options = { maxBuffer: 2 ** 30, env: { ...process.env, NODE_ENV: 'development' } };
  const { stdout } = await promisify(execFile)(process.execPath, ['src/cli/run.mjs', file, ...args], options);
  return JSON.parse(stdout);
}
