/** The site at 200% and 400% zoom, which leave a 1280 px window 640 or 320 CSS pixels wide, and where the focus goes. */
import { captionOf, en } from '../src/testing/wording';
import { displayedTime, expect, openPage, presetSettings, test, waitForPaint } from './helpers.ts';

const SPLIT = '#run=AeUvbZjQSatVxwWHOZv4wFEgcEg&t=1474.666';

test('at 400%, a tour shows each new caption, and the vertical keys scroll', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce' });
  await page.setViewportSize({ width: 320, height: 256 });
  await openPage(page, '#story=tour&cue=followers');
  const caption = page.locator('.tour__sentence > span');
  const next = page.locator('.controls__next');
  await next.focus();
  for (const key of ['ArrowDown', 'PageDown', 'End']) await page.keyboard.press(key);
  // The keys scroll smoothly, and the browser would finish that after the next caption had been scrolled into view.
  await page.waitForFunction(() => scrollY + innerHeight >= document.documentElement.scrollHeight - 1);
  await expect(caption).not.toBeInViewport();
  await expect(caption).toHaveText(captionOf('tour/followers'));
  await page.keyboard.press('Enter');
  await expect(caption).not.toHaveText(captionOf('tour/followers'));
  await expect(caption).toBeInViewport({ ratio: 0.99 });
  await expect(next).toBeInViewport();
  // The top of the picture shows above the footer, so the reader knows to scroll.
  const [stage, footer] = [await page.locator('.tour__stage').boundingBox(), await next.boundingBox()];
  expect(footer!.y - stage!.y).toBeGreaterThan(50);
});

for (const address of ['#question=bug-vote-cleared']) {
  test(`${address} is long at any zoom, so it doesn’t scroll to its caption`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto(`./${address}`);
    await expect(page.locator('#root .tour__sentence')).toBeVisible();
    await waitForPaint(page);
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });
}

test('at 200%, a slide’s caption grows, the arrows scroll, and a clicker still advances', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce' });
  await openPage(page, '#lecture=45-minutes&cue=tour-five');
  const caption = page.locator('.slide__caption p').first();
  const sizeOfText = () => caption.evaluate((one) => parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom);
  const usual = await sizeOfText();
  await expect(page.getByRole('heading', { name: en.app.regions.describe })).toHaveCount(1);
  await page.setViewportSize({ width: 640, height: 400 });
  await expect.poll(sizeOfText).toBeGreaterThan(0.85 * usual);
  await expect(caption).toBeInViewport({ ratio: 0.99 });
  const text = await caption.innerText();
  await page.keyboard.press('ArrowDown');
  await expect.poll(() => page.locator('.slide').evaluate((one) => one.scrollTop)).toBeGreaterThan(0);
  await expect(caption).toHaveText(text);
  await page.keyboard.press('PageDown');
  await expect(caption).not.toHaveText(text);
  await expect(caption).toBeInViewport({ ratio: 0.99 });
});

test('on a 1920 × 1080 monitor, 200% enlarges a slide’s caption', async ({ browser }) => {
  const pixelsAt = async (zoom: number) => {
    const viewport = { width: 1920 / zoom, height: 1080 / zoom };
    const page = await browser.newPage({ viewport, deviceScaleFactor: zoom, serviceWorkers: 'block' });
    await openPage(page, '#lecture=45-minutes&cue=tour-five');
    const caption = page.locator('.slide__caption p').first();
    await expect(caption).toBeInViewport({ ratio: 0.99 });
    const size = await caption.evaluate((one) => parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom);
    await page.close();
    return size * zoom;
  };
  expect(await pixelsAt(2)).toBeGreaterThan(1.4 * (await pixelsAt(1)));
});

test('at 200%, the Algorithm pane shows whole names, and closing a side view keeps the focus', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 400 });
  await openPage(page, `${SPLIT}&view=algorithm`);
  const values = page.locator('.focus dl > div');
  await expect(values.filter({ hasText: 'prevLogIndex' })).toBeVisible();
  const clipped = await values.evaluateAll((all) =>
    all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent),
  );
  expect(clipped).toEqual([]);
  await page.getByRole('button', { name: en.algorithm.close }).press('Enter');
  await expect(page.locator('#stage')).toBeFocused();
  for (const width of [640, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    await page.goto('about:blank');
    await page.goto(`./${SPLIT}&view=diagram`);
    await page.getByRole('button', { name: en.diagram.close }).press('Enter');
    await expect(page.locator('#stage')).toBeFocused();
  }
});

test('the focused Time slider keeps its value until playback stops', async ({ page }) => {
  await openPage(page, SPLIT);
  const slider = page.getByRole('slider', { name: en.tables.timeline.slider });
  await slider.press('ArrowLeft');
  await expect(slider).not.toHaveAttribute('aria-valuenow', '1474');
  const value = (await slider.getAttribute('aria-valuenow')) ?? '';
  await page.keyboard.press('k');
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(Number(value) + 50);
  expect(await slider.getAttribute('aria-valuenow')).toBe(value);
  await page.keyboard.press('k');
  await expect(slider).not.toHaveAttribute('aria-valuenow', value);
});

test('the help links to the accessibility statement, and the article has a skip link', async ({ page }) => {
  await openPage(page, SPLIT);
  await page.keyboard.press('?');
  await page.getByRole('link', { name: en.pages.accessibility }).click();
  await expect(page.getByRole('main')).toContainText('NVDA');
  await page.goto('./book.html');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: en.app.skip })).toBeFocused();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.locator('main :focus')).toHaveCount(1);
});
