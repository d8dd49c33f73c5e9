import type { Page } from '@playwright/test';

/** Matches the URL of a lazy chunk of the site or the embed. Vite names each chunk after the imported file. */
export const chunkNamed = (name: string): RegExp => new RegExp(`/(assets|embed)/${name}-[\\w-]{8}\\.js$`);

/** Holds back requests for these files until the returned function is called. */
export async function delayRequests(page: Page, files: RegExp): Promise<() => void> {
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
