/** Retakes the screenshots in `docs/` from the existing build. */
import { writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { draw } from '../src/draw.ts';
import { editorAddress } from '../src/store/route.ts';
import { beginDrag } from './drag.ts';
import { findBrowser, thisMachine } from './find-browser.ts';
import { serveBuiltSite } from './server.ts';

const STORY = `# A write that reaches one follower
servers 5

> S1 wins term 1.
S1 times out

> S1 appends x←tea. No other server has it.
write x←tea at S1, not sent

> Only S2 gets a copy, so it isn’t committed.
S1 sends heartbeats, sent only to S2

> The leader, S1, crashes.
crash S1

> S3 wins term 2 with votes from S4 and S5.
S3 times out, sent only to S4 S5
`;

const LABELED = `servers 3
elect S1
> S1 never learns that a majority has the entry.
write x←tea at S1, replies lost
point at S2 to S1 "This reply never arrives"
point at S3 entry 1 "Stored, but not committed"`;

const IMAGES = {
  'by-hand':
    '#run=A_otCynRCTGagMK-258Kq2-vn_5COhgSFvmvdAI7YTdAT11YpAIL8HkeeY1i0NGqUUfff6EtZQjpUonl-l7FR1WyH0sY4nhW&t=722',
  sites:
    '#run=AwJX_wDWdWsDyll7q8SE3mPkpkIbNVRparsG9DhXCG5NUO0mN3fvW5fIjPwAUVdmdozWtuWHkQzBv-ZhO0ijdE4cq4qw-u5s-yeTuaCpoRV7qbdyqwls6xXlsPpUb9E&t=1290',
  turn: '#story=tour-2&cue=turn-vote',
  sandbox: '#run=AQBQaG3Bq4wAACAhvkT4GMAe&compare=noElectionRestriction',
  algorithm: '#run=AfonxVpQqUCCk-MBRSfLfgmJnO_jAR0tp3-MBLTkg_BbYw&t=1071.533&view=algorithm',
  lecture: '#lecture=45-minutes&cue=tour-commits',
  editor: `${editorAddress(STORY)}&cue=3`,
  embed: 'embed.html#scenario=split-vote&t=500&views=cluster',
};

export async function main(): Promise<number> {
  writeFileSync('docs/labels.svg', draw(LABELED, { step: 'all' }));
  const finding = await findBrowser(thisMachine());
  if (!finding.ok) throw new Error(finding.reason);
  const server = await serveBuiltSite();
  const browser = await chromium.launch({ executablePath: finding.browser.path, args: [...finding.browser.args] });
  try {
    for (const [name, hash] of Object.entries(IMAGES)) {
      const viewport = name === 'embed' ? { width: 640, height: 470 } : { width: 1368, height: 770 };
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
