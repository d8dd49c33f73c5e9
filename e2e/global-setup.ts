import { existsSync } from 'node:fs';
import { TEST_SEED } from '../src/testing/seeded-sample.ts';
import { findBrowser, thisMachine } from './find-browser.ts';
import { serveBuiltSite } from './server.ts';

/**
 * Finds a Chromium and serves `dist/`, unless `RAFTARIUM_URL` names a running site. Environment variables tell
 * Playwright's workers about both.
 */
export default async function globalSetup(): Promise<(() => Promise<void>) | undefined> {
  const url = process.env.RAFTARIUM_URL;
  if (!url && !existsSync('dist/sw.js'))
    throw new Error('There is no build. Run `npm run build`, or set RAFTARIUM_URL to the URL that `npm start` prints.');
  const finding = await findBrowser(thisMachine());
  if (!finding.ok) throw new Error(finding.reason);
  const { path, args } = finding.browser;
  console.log(`browser: ${path}\nRAFTARIUM_SEED=${TEST_SEED}`);
  const server = url ? { url, close: undefined } : await serveBuiltSite();
  Object.assign(process.env, {
    RAFTARIUM_BROWSER: path,
    RAFTARIUM_BROWSER_ARGS: JSON.stringify(args),
    RAFTARIUM_URL: server.url,
  });
  return server.close;
}
