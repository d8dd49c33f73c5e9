/** Retakes the screenshots in `docs/` from the existing build. */
import { chromium } from '@playwright/test';
import { beginDrag } from './drag.ts';
import { findBrowser, thisMachine } from './find-browser.ts';
import { serveBuiltSite } from './server.ts';

const IMAGES = {
  'by-hand':
    '#run=A_otCynRCTGagMK-258Kq2-vn_5COhgSFvmvdAI7YTdAT11YpAIL8HkeeY1i0NGqUUfff6EtZQjpUonl-l7FR1WyH0sY4nhW&t=722',
  sites:
    '#run=AwJX_wDWdWsDyll7q8SE3mPkpkIbNVRparsG9DhXCG5NUO0mN3fvW5fIjPwAUVdmdozWtuWHkQzBv-ZhO0ijdE4cq4qw-u5s-yeTuaCpoRV7qbdyqwls6xXlsPpUb9E&t=1290',
  turn: '#story=tour-2&cue=turn-vote',
  sandbox: '#run=AQBQaG3Bq4wAACAhvkT4GMAe&compare=noElectionRestriction',
  algorithm: '#run=AfonxVpQqUCCk-MBRSfLfgmJnO_jAR0tp3-MBLTkg_BbYw&t=1071.533&view=algorithm',
  lecture: '#lecture=45-minutes&cue=tour-commits',
  editor: '#example',
};

export async function main(): Promise<number> {
  const finding = await findBrowser(thisMachine());
  if (!finding.ok) throw new Error(finding.reason);
  const server = await serveBuiltSite();
  const browser = await chromium.launch({ executablePath: finding.browser.path, args: [...finding.browser.args] });
  try {
    for (const [name, hash] of Object.entries(IMAGES)) {
      const viewport = { width: 1368, height: 770 };
      const page = await browser.newPage({ viewport, reducedMotion: 'reduce', serviceWorkers: 'block' });
      await page.goto(server.url + hash, { waitUntil: 'networkidle' });
      await page.locator('[data-server]').first().waitFor();
      if (name === 'by-hand') await beginDrag(page, 1, 4);
      await page.screenshot({ path: `docs/${name}.png`, animations: 'disabled' });
      await page.close();
    }
  } finally {
    await browser.close();
    await server.close();
  }
  return 0;
}
