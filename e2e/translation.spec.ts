/** Most of the world reads the site through its browser's translator. */
import type { Page } from '@playwright/test';
import { PAGES } from './all-pages.ts';
import { expect, linkTo, quietRun, test, waitForPaint } from './helpers.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** As Chrome does it: it joins texts, and later puts `<font>` elements in their place. Capitals are the other language. */
async function translate(page: Page): Promise<void> {
  const elements = page.locator(
    'body *:not(font, svg *, script, style, noscript, textarea, option, [translate=no], [translate=no] *)',
  );
  await elements.evaluateAll(async (all) => {
    const textsOf = (element: Element) => [...element.childNodes].filter((node) => node instanceof Text);
    for (const element of all) if (element.childElementCount === 0) element.normalize();
    await new Promise((done) => setTimeout(done));
    for (const text of all.flatMap(textsOf))
      if (/[a-z]{2}/i.test(text.data))
        text.replaceWith(Object.assign(document.createElement('font'), { textContent: text.data.toUpperCase() }));
  });
}

/** All that a sighted reader reads, in either language. */
const wordsOn = (page: Page) =>
  page.locator('#root, .figure:has(button)').evaluateAll((all) =>
    all.flatMap((root) => {
      const copy = root.cloneNode(true) as Element;
      for (const other of copy.querySelectorAll('svg, .unseen, .probe')) other.remove();
      return copy.textContent.toUpperCase();
    }),
  );

const forward = (page: Page) => page.keyboard.press('ArrowRight');
const next = (page: Page) => page.getByRole('button', { name: /^next/i }).first().click();

const JOURNEYS: readonly [name: string, address: string, steps: number, step: (page: Page) => Promise<void>][] = [
  ['the tour', '#story=tour', 62, forward],
  ['a chapter', '#story=log-replication', 12, forward],
  ['a lecture', '#lecture=leader-election', 8, forward],
  ['the sandbox', linkTo(quietRun(3, 5, 200), 100), 8, (page) => page.keyboard.press('Shift+ArrowRight')],
  ['an embed', 'embed.html?story=partition', 6, next],
  ['a figure', 'article.html', 4, next],
];

for (const [name, address, steps, step] of JOURNEYS) {
  test(`${name} says the same under translation, step by step`, async ({ page, browser }) => {
    const plain = await browser.newPage();
    const both = (act: (one: Page) => Promise<unknown>) => Promise.all([page, plain].map(act));
    await both((one) => one.goto(`./${address}`, { waitUntil: 'networkidle' }));
    const first = await wordsOn(plain);
    for (let i = 0; i < steps; i++) {
      await translate(page);
      await both(step);
      await both(waitForPaint);
      await expect(async () => expect(await wordsOn(page)).toEqual(await wordsOn(plain))).toPass({ timeout: 20_000 });
    }
    expect(await wordsOn(plain)).not.toEqual(first);
    await expect(page.locator('font')).not.toHaveCount(0);
    await plain.close();
  });
}

for (const [[address, selector]] of Object.values(PAGES).filter((some) => some.length > 0)) {
  test(`${address} keeps its code untranslated, and its buttons work under translation`, async ({ page }) => {
    await page.goto(`./${address}`);
    await expect(page.locator('#root').locator(selector).first()).toBeVisible();
    await translate(page);
    await expect(page.locator(':is(code, pre, kbd) font')).toHaveCount(0);
    const buttons = page
      .locator('main :is(button, input[type=radio]):enabled')
      .filter({ hasNotText: /print|download/i });
    for (let i = 0; i < 8; i++) {
      await buttons.evaluateAll((all: HTMLElement[], n) => all[n % all.length]?.click(), i);
      await waitForPaint(page);
      await translate(page);
    }
    await expect(page.locator('.failure')).toHaveCount(0);
  });
}
