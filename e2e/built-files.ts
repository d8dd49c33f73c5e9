import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';

/** The built file that a source is in. Its name depends on what else the build has put there. */
export function fileWith(source: string, build: 'page' | 'embed'): string {
  const file = JSON.parse(readFileSync(`dist/.vite/${build}.json`, 'utf8')).sources[source];
  if (file === undefined) throw new Error(`No file of the ${build} has ${source}.`);
  return file;
}

/** Keeps these files away from the page until the returned function is called. */
export async function holdFiles(page: Page, files: RegExp): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((done) => {
    release = done;
  });
  await page.route(files, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}
