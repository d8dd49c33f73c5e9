/** The site must keep working under a browser's translator, which readers of other languages rely on. */
import type { Page } from '@playwright/test';
import { en, matching } from '../src/testing/wording';
import { PAGES } from './all-pages.ts';
import { expect, linkTo, quietRun, test, waitForPaint } from './helpers.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const translatable = (page: Page) =>
  page.locator('body *:not(font, svg *, script, style, noscript, textarea, option, [translate=no], [translate=no] *)');

/** Mimics Chrome, which merges text nodes and later replaces them with `<font>` elements. "Translates" to capitals. */
async function translate(page: Page): Promise<void> {
  await translatable(page).evaluateAll(async (all) => {
    const textsOf = (element: Element) => [...element.childNodes].filter((node) => node instanceof Text);
    for (const element of all) if (element.childElementCount === 0) element.normalize();
    await new Promise((done) => setTimeout(done));
    for (const text of all.flatMap(textsOf))
      if (/[a-z]{2}/i.test(text.data))
        text.replaceWith(Object.assign(document.createElement('font'), { textContent: text.data.toUpperCase() }));
  });
}

/** Mimics Firefox, which empties an element and reuses one of its text nodes for each run of text. */
async function translateAsFirefox(page: Page): Promise<void> {
  await translatable(page).evaluateAll((all) => {
    for (const element of all) {
      const children = [...element.childNodes];
      const texts = children.filter((node) => node instanceof Text);
      if (!texts.some(({ data }) => /[a-z]{2}/.test(data))) continue;
      const pieces: (string | Node)[] = [];
      for (const node of children) {
        node.remove();
        if (!(node instanceof Text)) pieces.push(node);
        else pieces.push(`${typeof pieces.at(-1) === 'string' ? pieces.pop() : ''}${node.data.toUpperCase()}`);
      }
      for (const piece of pieces)
        element.append(typeof piece === 'string' ? Object.assign(texts.shift() as Text, { data: piece }) : piece);
    }
  });
}

/** The page's text outside the pictures, in capitals, so that it's the same whether or not it has been translated. */
const wordsOn = (page: Page) =>
  page.locator('#root, .figure:has(button)').evaluateAll((all) =>
    all.flatMap((root) => {
      const copy = root.cloneNode(true) as Element;
      for (const other of copy.querySelectorAll('svg, .unseen, .probe')) other.remove();
      return copy.textContent.toUpperCase();
    }),
  );

const forward = (page: Page) => page.keyboard.press('ArrowRight');
const next = (page: Page) =>
  page
    .getByRole('button', { name: new RegExp(matching(en.pages.story.next, en.figure.next, en.embed.forward), 'i') })
    .first()
    .click();

const JOURNEYS: readonly [name: string, address: string, steps: number, step: (page: Page) => Promise<void>][] = [
  ['the tour', '#story=tour', 62, forward],
  ['a chapter', '#story=log-replication', 12, forward],
  ['a lecture', '#lecture=leader-election', 8, forward],
  ['the sandbox', linkTo(quietRun(3, 5, 200), 100), 8, (page) => page.keyboard.press('Shift+ArrowRight')],
  ['a scenario', '#scenario=split-vote&t=100', 8, (page) => page.keyboard.press('Shift+ArrowRight')],
  ['an embed', 'embed.html?story=partition', 6, next],
  ['a figure', 'article.html', 4, next],
];

const TRANSLATORS = Object.entries({ Chrome: translate, Firefox: translateAsFirefox });

for (const [name, address, steps, step] of JOURNEYS)
  for (const [translator, translateNow] of TRANSLATORS) {
    test(`${name} says the same under the translation of ${translator}, step by step`, async ({ page, browser }) => {
      const plain = await browser.newPage();
      const both = (act: (one: Page) => Promise<unknown>) => Promise.all([page, plain].map(act));
      await both((one) => one.goto(`./${address}`, { waitUntil: 'networkidle' }));
      const first = await wordsOn(plain);
      for (let i = 0; i < steps; i++) {
        await translateNow(page);
        await both(step);
        await both(waitForPaint);
        await expect(async () => expect(await wordsOn(page)).toEqual(await wordsOn(plain))).toPass({ timeout: 20_000 });
      }
      expect(await wordsOn(plain)).not.toEqual(first);
      await translateNow(page);
      expect(await page.locator('#root, .figure:has(button)').first().textContent()).toMatch(/[A-Z]{4}/);
      await plain.close();
    });
  }

for (const [[address, selector]] of Object.values(PAGES).filter((some) => some.length > 0)) {
  test(`${address} keeps its code untranslated, and its buttons work under translation`, async ({ page }) => {
    await page.goto(`./${address}`);
    await expect(page.locator('#root').locator(selector).first()).toBeVisible();
    await translate(page);
    await expect(page.locator(':is(code, pre, kbd) font')).toHaveCount(0);
    const buttons = page.locator('main :is(button, input[type=radio]):enabled').filter({
      hasNotText: new RegExp(
        matching(
          en.summary.print,
          en.teach.print,
          en.worksheet.print,
          en.challenges.forClass.sheet,
          en.teach.download,
          en.lab.export,
          en.share.page.download,
          en.embedBuilder.files.download,
          ...Object.values(en.download.formats),
          'PowerPoint',
        ),
        'i',
      ),
    });
    for (let i = 0; i < 8; i++) {
      await buttons.evaluateAll((all: HTMLElement[], n) => all[n % all.length]?.click(), i);
      await waitForPaint(page);
      await translate(page);
    }
    await expect(page.locator('.failure')).toHaveCount(0);
  });
}
