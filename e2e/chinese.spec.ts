import type { Page } from '@playwright/test';
import { ANY, en, exactly, matching, startingWith, zh } from '../src/testing/wording';
import { expect, linkTo, openAt, openPage, quietRun, test, waitForPaint } from './helpers.ts';

test.use({ drawers: ['timeline'] });

/** Words that stay Latin in Chinese, such as the names of protocols, fields, products, and file formats. */
const LATIN = [
  'raftarium.example.org',
  'Raftarium',
  'Raft',
  en.languageMetadata.switchTo,
  'English',
  'RequestVoteResponse',
  'RequestVote',
  'AppendEntriesResponse',
  'AppendEntries',
  'InstallSnapshot',
  'TimeoutNow',
  'PreVote',
  'CheckQuorum',
  'ReadIndex',
  'Cold',
  'Cnew',
  'currentTerm',
  'votedFor',
  'commitIndex',
  'lastApplied',
  'nextIndex',
  'matchIndex',
  'no-op',
  'raft-trace/1',
  '.raft',
  'README',
  'etcd',
  'Consul',
  'TiKV',
  'Kafka',
  'Paxos',
  'ZAB',
  'etcd raft',
  'etcd',
  'RPC',
  'GC',
  'Jupyter',
  'HTML',
  'Markdown',
  'SVG',
  'PNG',
  'Mermaid',
  'WebM',
  'ZIP',
  'QR',
  'JSON Lines',
  'JSON',
  'PageDown',
  'PageUp',
  'Shift',
  'Enter',
  'Ctrl',
  'Space',
  'Esc',
  'Home',
  'End',
  'ms',
];

const ADDRESS = /https?:\/\/\S+/g;

/** Western punctuation between Chinese words. */
const MARKS = /\p{Script=Han}[,:;?!]|[,:;?!] ?\p{Script=Han}/gu;

/** The unexpected Latin words (two or more letters) and Western punctuation that the page shows or announces. */
async function foreignWords(page: Page): Promise<string[]> {
  const texts: string[] = await page.evaluate(() => {
    const found: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const parent = node.parentElement;
      if (parent?.closest('script, style, noscript, textarea') === null) found.push(node.textContent ?? '');
    }
    for (const element of document.body.querySelectorAll('*')) {
      for (const name of ['aria-label', 'title', 'placeholder', 'aria-valuetext', 'alt']) {
        found.push(element.getAttribute(name) ?? '');
      }
    }
    return [...found, document.title];
  });
  const rest = texts.map((text) =>
    LATIN.reduce((left, word) => left.replaceAll(word, ' '), text.replaceAll(ADDRESS, ' ')),
  );
  const words = rest.flatMap((text) => text.match(/[A-Za-z]{2,}[^\p{Script=Han}]*/gu) ?? []);
  return [...new Set([...words, ...texts.flatMap((text) => text.match(MARKS) ?? [])])];
}

const PANELS = ['p', 'o', 'Shift+w', 'Shift+l', 'Shift+o', 'g', '?', 'Control+k'];
const LISTED = [
  zh.commands.machine.label,
  zh.commands.settings.label,
  zh.commands.newCluster.label,
  zh.commands.timing.label,
  zh.commands.branches.label,
  zh.commands.inspector.label,
  zh.commands.share.label,
];

test('the button switches everything to Chinese, and the choice is kept', async ({ page }) => {
  await openPage(page, linkTo(quietRun(3, 5, 100), 1500));
  await page.getByRole('button', { name: zh.languageMetadata.switchTo }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(page.getByRole('button', { name: zh.app.header.copy })).toBeVisible();
  await waitForPaint(page);
  expect(await foreignWords(page)).toEqual([]);

  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(page.getByRole('region', { name: zh.app.regions.stage, exact: true })).toBeVisible();
  await page.getByRole('button', { name: en.languageMetadata.switchTo }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
});

test.describe('a browser set to Chinese', () => {
  test.use({ locale: 'zh-CN' });

  test('a lecture shows all lines of a caption, and the logs stay in their place', async ({ page }) => {
    await page.goto('./#lecture=partition');
    const caption = page.locator('.slide__caption');
    const logs = page.locator('.slide [data-cell="5 1"]');
    await expect(logs).toBeVisible();
    expect(await caption.evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
    const before = await logs.boundingBox();
    expect(before?.width).toBeGreaterThan(0);
    await page.keyboard.press('PageDown');
    await expect(caption).toContainText('x←7');
    expect(await logs.boundingBox()).toEqual(before);
  });

  test('starts in Chinese, in every panel and menu', async ({ page }) => {
    await openPage(page, linkTo(quietRun(3, 5, 100), 1500));
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await page.keyboard.press('2');
    const foreign: string[] = [];
    const look = async (what: string) => {
      await waitForPaint(page);
      foreign.push(...(await foreignWords(page)).map((word) => `${what}: ${word}`));
    };
    await look('page');
    for (const key of PANELS) {
      await page.keyboard.press(key);
      await expect(page.getByRole('dialog')).toBeVisible();
      await look(key);
      await page.keyboard.press('Escape');
    }
    for (const name of LISTED) {
      await page.keyboard.press('Control+k');
      const field = page.getByRole('combobox', { name: zh.search.field });
      await field.fill(name);
      await page.keyboard.press('Enter');
      await expect(field).toBeHidden();
      // The QR code section loads last. It asks for a public URL, because the test server's is local.
      if (name === zh.commands.share.label) await expect(page.getByPlaceholder('raftarium.example.org')).toBeVisible();
      if (name === zh.commands.branches.label)
        await page.getByRole('button', { name: zh.playback.branches.keep }).click();
      await look(name);
      await page.keyboard.press('Escape');
    }
    for (const name of [
      zh.app.header.menu,
      zh.app.tools.label,
      exactly(zh.app.few.more),
      startingWith(zh.app.transport.speed),
    ]) {
      await page.getByRole('button', { name }).first().click();
      await expect(page.getByRole('menu')).toBeVisible();
      await look(String(name));
      await page.keyboard.press('Escape');
    }
    expect(foreign).toEqual([]);
  });

  test('gets events and errors in Chinese', async ({ page }) => {
    await openPage(page, '#run=broken');
    await expect(
      page
        .getByRole('status')
        .filter({ hasText: zh.notices.badLink({ part: 'run', error: { code: 'damaged', detail: '' } }) }),
    ).toBeVisible();
    expect(await foreignWords(page)).toEqual([]);
    await openAt(page, { ...quietRun(), actions: [{ at: 1000, action: { type: 'expireTimer', server: 2 } }] }, 5);
    await page.keyboard.press('Escape');
    await expect(page.locator('.why')).toContainText(
      matching(zh.situationSentences.election({ candidates: [ANY], term: ANY, isAfterTie: false }, false)),
    );
    await waitForPaint(page);
    expect(await foreignWords(page)).toEqual([]);
  });
});
