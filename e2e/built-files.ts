import { readFileSync } from 'node:fs';

/** The built file that a source is in. Its name depends on what else the build has put there. */
export function fileWith(source: string, build: 'page' | 'embed'): string {
  const file = JSON.parse(readFileSync(`dist/.vite/${build}.json`, 'utf8')).sources[source];
  if (file === undefined) throw new Error(`No file of the ${build} has ${source}.`);
  return file;
}
