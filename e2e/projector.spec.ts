/** The sandbox in full screen, and with a larger Size. */
import type { Page } from '@playwright/test';
import { threeSites } from '../src/figure/live-cluster.ts';
import { lessonOrThrow } from '../src/testing/runs/scenario-helpers.ts';
import { en, zh } from '../src/testing/wording';
import { beginDrag } from './drag.ts';
import {
  emulateReducedMotion,
  entriesOf,
  expect,
  linkTo,
  openAt,
  openPage,
  presetSettings,
  quietRun,
  test,
} from './helpers.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const [sites] = lessonOrThrow(`${threeSites(en.stage.sites.examples)}\n> Go.\nelect S1`).scenes;

/** Each text that's drawn inside an element, with its font size on the screen. */
const textsIn = (page: Page, selector: string) =>
  page.locator(selector).evaluate((root) => {
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const found: { text: string; px: number }[] = [];
    for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
      const [text, element] = [node.textContent?.trim(), node.parentElement as Element];
      const { width, top } = element.getBoundingClientRect();
      if (!text || width === 0 || top >= innerHeight || element.closest('.unseen')) continue;
      if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const scale = element instanceof SVGGraphicsElement ? width / element.getBBox().width : element.currentCSSZoom;
      found.push({ text, px: Math.round(Number.parseFloat(getComputedStyle(element).fontSize) * scale) });
    }
    return found;
  });

async function expectLegible(page: Page, sample: string): Promise<void> {
  const texts = () => textsIn(page, '#root');
  await expect.poll(async () => (await texts()).map(({ text }) => text).join(' ')).toContain(sample);
  expect((await texts()).filter(({ px }) => px < 24)).toEqual([]);
}

async function enterFullScreen(page: Page): Promise<void> {
  await page.keyboard.press('f');
  await expect(page.locator('#root .head__name')).toBeHidden();
}

for (const language of ['en', 'zh-CN'] as const)
  test(`in full screen, no text is smaller than 24 px (${language})${language === 'en' ? '' : ' @slow'}`, async ({
    page,
  }) => {
    const texts = language === 'en' ? en : zh;
    await presetSettings(page, { language, motion: 'reduce' });
    await openAt(page, quietRun(3, 5), 10);
    await enterFullScreen(page);
    await beginDrag(page, 1, 3);
    await expectLegible(page, texts.app.byHand.stand(3, 1));
    await page.mouse.up();
    await page.locator('.few').hover();
    await expectLegible(page, await page.locator('.few [data-crash]').innerText());
    await page.locator('[data-server="3"] .hit').click();
    await expectLegible(page, 'votedFor');
    for (const [link, sample] of [
      ['#scenario=figure-8', 'x←2'],
      [linkTo(sites.run, sites.end / 1000), en.stage.sites.examples[1]],
    ]) {
      await openPage(page, link);
      await enterFullScreen(page);
      await expectLegible(page, sample);
    }
  });

const LOST_WRITE = '#run=Af3jVNHQiG7bA4IyYV_jAUTqdf_jAR5NLLy06w&t=1060';

for (const [language, width, height] of [
  ['en', 1280, 720],
  ['zh-CN', 1280, 720],
  ['en', 1280, 960],
] as const)
  test(`in full screen, a lost write, its rule, and the comparison stay large (${language}, ${width} × ${height}) @slow`, async ({
    page,
  }) => {
    const texts = language === 'en' ? en : zh;
    await page.setViewportSize({ width, height });
    await presetSettings(page, { language, motion: 'reduce' });
    await openPage(page, LOST_WRITE);
    await enterFullScreen(page);
    await expectLegible(page, 'x←8');
    await expect(page.locator('.stage-svg').getByText('x←3', { exact: true })).toHaveCount(6);

    await page.keyboard.press('b');
    const link = page.locator('.rule-consequence a').first();
    await expect(link).toBeInViewport({ ratio: 1 });
    await link.click();
    await expect(page.locator('.compare__stage .stage-svg')).toHaveCount(2);
    await expectLegible(page, 'x←8');
    await expect(page.locator('.compare__stage').first().getByText('x←8', { exact: true })).toHaveCount(2);
    for (const words of await page.locator('.compare__words p').all()) await expect(words).toBeInViewport({ ratio: 1 });

    await page.locator('.compare__tools button').last().click();
    const plus = page.getByRole('button', { name: texts.app.byHand.write(5) }).locator('rect');
    const { y } = (await plus.boundingBox())!;
    for (const _ of [1, 2, 3, 4, 5]) {
      await plus.click();
      expect((await plus.boundingBox())?.y).toBeCloseTo(y, 0);
    }
  });

test('in full screen, the buttons show only while the pointer moves or they have the focus @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openAt(page, quietRun(3, 3), 10);
  await enterFullScreen(page);
  const buttons = page.locator('.few');
  await expect(buttons).toHaveCSS('opacity', '0');
  await page.mouse.move(600, 20);
  await expect(buttons).toHaveCSS('opacity', '1');
  await expect(buttons).toHaveCSS('opacity', '0');
  await buttons.getByRole('button').first().press('Tab');
  await expect(buttons).toHaveCSS('opacity', '1');

  await beginDrag(page, 2, 1);
  await page.mouse.up();
  await page.getByRole('button', { name: en.app.byHand.write(2) }).click();
  await expect.poll(() => entriesOf(page, 2)).toEqual([`x←${en.stage.moves.words[0]}`]);
  await page.keyboard.press('f');
  await expect(page.locator('.head__name')).toBeVisible();
});

test('Size enlarges the picture’s text before the buttons @slow', async ({ page }) => {
  const smallestAt = async (scale: number) => {
    await presetSettings(page, { scale, motion: 'reduce' });
    await openAt(page, quietRun(3, 5), 1000);
    const smallestIn = async (selector: string) => Math.min(...(await textsIn(page, selector)).map(({ px }) => px));
    return { picture: await smallestIn('#root .stage-svg'), buttons: await smallestIn('#root .few') };
  };
  const usual = await smallestAt(1);
  for (const scale of [1.25, 1.5]) {
    const { picture, buttons } = await smallestAt(scale);
    expect(picture).toBeGreaterThanOrEqual(Math.floor(usual.picture * scale));
    expect(buttons).toBe(usual.buttons);
  }
  expect((await smallestAt(2)).buttons).toBeGreaterThan(usual.buttons);
});
