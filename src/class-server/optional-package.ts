import { createRequire } from 'node:module';
import { delimiter } from 'node:path';

/**
 * Loads an optional peer dependency, or throws `MODULE_NOT_FOUND`. It may be installed next to Raftarium, in the
 * current folder, or in an npx folder that can only be found through PATH.
 */
export function requireOptional<Module>(name: string): Module {
  const require = createRequire(import.meta.url);
  const ofNpx = (process.env.PATH ?? '').split(delimiter).filter((folder) => folder.endsWith('.bin'));
  const paths = [...(require.resolve.paths(name) ?? []), process.cwd(), ...ofNpx];
  return require(require.resolve(name, { paths }));
}
