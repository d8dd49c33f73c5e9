import { expect, type Page } from '@playwright/test';
import { figureTexts } from '../src/i18n/en/embed/figure';
import { answerTexts } from '../src/i18n/en/scenario-text/answers';
import { editorTexts } from '../src/i18n/en/scenario-text/editor';
import { articleTexts as words } from '../src/i18n/en/site/article';
import { ANY, en, matching, startingWith } from '../src/testing/wording';
import { test } from './helpers';
import { expectMarksPainted } from './painted-marks';

const figureOf = (page: Page, source: string) => page.locator(`figure[data-source="${source}"]`);
const heightOf = (page: Page) => page.evaluate('document.body.scrollHeight');

test.use({ viewport: { width: 390, height: 664 } });

test('the article opens with a running cluster on the first screen, and links to the search', async ({ page }) => {
  await page.goto('./book.html');
  const cluster = figureOf(page, 'experiment#cluster');
  await expect(cluster.getByRole('button', { name: figureTexts.pause })).toBeInViewport({ ratio: 1 });
  await cluster.getByRole('button', { name: en.move.crash(1) }).click();
  await expect(cluster.getByRole('button', { name: en.move.restart('S1') })).toBeVisible();
  await expect(cluster.locator('.is-narrow svg [tabindex="0"]')).toHaveCount(5);
  await page.locator('.head a[href*="?search"]').click();
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(cluster).toBeVisible();
  await page.locator('.head a[href*="?search"]').click();
  await page.getByRole('dialog').getByRole('option').first().click();
  await expect(page).toHaveURL(/#(?!reference)/);
});

for (const file of ['book.html', 'book.zh.html'])
  test(`every figure in ${file} paints all its marks, on a phone and on a laptop @slow`, async ({ page }) => {
    await page.goto(`./${file}#timeouts`);
    await page.locator('details').evaluateAll((notes) => {
      for (const note of notes) note.setAttribute('open', '');
    });
    await expectMarksPainted(page);
    await page.setViewportSize({ width: 1280, height: 800 });
    const outage = figureOf(page, 'experiment#outage');
    await outage.getByRole('slider').press('Home');
    await expect(outage).toHaveAttribute('data-state', 'ready');
    await expectMarksPainted(page);
  });

test('under Save-Data, the engine loads on first use, and figures work without moving the text @slow', async ({
  page,
}) => {
  await page.addInitScript('Object.defineProperty(navigator, "connection", { value: { saveData: true } })');
  const scripts: string[] = [];
  page.on('request', (request) => request.resourceType() === 'script' && scripts.push(request.url()));
  await page.goto('./book.html#commit-rule');
  await page.evaluate('document.fonts.ready');
  const height = await heightOf(page);
  expect(scripts).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);

  const steps = figureOf(page, 'tour-3#retry..twice');
  await steps.getByRole('button', { name: figureTexts.play }).press('Enter');
  await expect(steps.getByRole('button', { name: figureTexts.pause })).toBeFocused();
  const bar = steps.getByRole('slider');
  for (const key of ['End', 'ArrowLeft']) await bar.press(key);
  await expect(bar).toHaveValue('0.9');
  await steps.getByRole('button', { name: figureTexts.back }).click();
  await expect(bar).toHaveValue('0');
  await steps.getByRole('button', { name: words.switchStates[1], exact: true }).click();
  await expect(steps.locator('.article__off')).toHaveCount(0);

  // A drag that starts before the figure is hydrated still counts.
  const dragged = figureOf(page, 'tour#copies..disagree');
  await dragged.getByRole('slider').fill('0.5');
  await expect(dragged.locator('.article__count')).toHaveText(/^2 /);

  const logs = figureOf(page, 'experiment#logs');
  const entry = logs.getByLabel(editorTexts.table.cell('S1', 4, 3)).locator('..');
  await logs.getByLabel(editorTexts.table.cell('S5', 2, 1)).selectOption({ label: editorTexts.table.remove });
  await expect(logs.getByLabel(editorTexts.table.cell('S5', 2, 1))).toHaveCount(0);
  await expect(entry).toHaveAttribute('data-fate', 'open');
  await logs.getByLabel(editorTexts.table.add('S3')).click();
  await expect(entry).toHaveAttribute('data-fate', 'safe');
  await page.mouse.move(0, 0);
  await expect(logs.getByRole('status')).toHaveText(answerTexts.fate({ fate: 'safe', index: 4, term: 3, servers: [] }));
  expect(await heightOf(page)).toBe(height);

  const majorities = figureOf(page, 'experiment#majorities');
  for (const name of ['S2', 'S3']) await majorities.getByRole('checkbox', { name }).press('Space');
  await expect(majorities.getByRole('status')).toHaveText(words.majorities.overlap('S2'));

  const timeouts = figureOf(page, 'experiment#timeouts');
  const splits = timeouts.locator('label.is-split');
  const whenNarrow = await splits.count();
  await timeouts.getByRole('slider').press('End');
  await expect(timeouts).toContainText(words.timeouts.range(150, 300));
  expect(await splits.count()).toBeLessThan(whenNarrow / 2);

  const cluster = figureOf(page, 'experiment#cluster');
  await cluster.getByRole('button', { name: startingWith(en.move.partition) }).click();
  await expect(cluster.getByRole('button', { name: startingWith(en.move.heal) })).toBeVisible();
  await expect(cluster.getByRole('heading', { name: figureTexts.description })).toBeAttached();
  await expect(cluster.locator('section')).toContainText(
    matching(
      en.decisionCard.spoken.partition([
        [ANY, ANY],
        [ANY, ANY, ANY],
      ]),
    ),
  );

  await expect(steps.getByRole('button', { name: figureTexts.play })).toBeVisible();
  expect(await heightOf(page)).toBe(height);
  expect(scripts).toHaveLength(1);
});

test('the contents follow the reader, and jumps, reloads, and printing cope with deferred sections @slow', async ({
  page,
}) => {
  const topOf = (id: string) => page.locator(`#${id}`).evaluate((one) => Math.round(one.getBoundingClientRect().top));
  await page.goto('./book.html');
  const last = page.locator('#beyond-raft');
  await expect(last).toHaveCSS('content-visibility', 'auto');
  const contents = page.getByRole('navigation', { name: words.contents });
  const bar = contents.getByRole('button');
  await bar.click();
  await page.keyboard.press('Escape');
  await expect(contents.getByRole('link')).toHaveCount(0);
  await bar.click();
  await contents.locator('[href="#client-retries"]').click();
  await expect(bar).toContainText((await page.locator('#client-retries h2').textContent()) ?? '?');
  await expect(bar).toBeInViewport();
  await expect(contents.getByRole('link')).toHaveCount(0);
  expect(await topOf('client-retries')).toBe((await bar.boundingBox())?.height);

  const note = page.locator('#late-snapshots');
  await expect(note).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(note).toBeVisible();
  await expect(last).toHaveCSS('content-visibility', 'visible');
  await page.emulateMedia({ media: 'screen' });

  await page.evaluate('scrollBy(0, 500)');
  const top = await topOf('client-retries');
  await page.reload();
  await expect.poll(() => topOf('client-retries')).toBe(top);
  await page.goto('./book.html#late-snapshots');
  await expect(note).toBeInViewport();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, colorScheme: 'dark' });

  test('the article shows its stills in the system’s theme, with no dead buttons @slow', async ({ page }) => {
    await page.goto('./book.zh.html#why-consensus');
    await expect(figureOf(page, 'tour#copies..disagree').locator('.is-narrow svg')).toBeVisible();
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
    await expect(figureOf(page, 'tour-3#retry..twice').locator('.article__stage:visible')).toHaveCount(2);
    await expect(page.getByRole('button')).toHaveCount(0);
    await expect(page.locator('nav [href="#commit-rule"]')).toBeVisible();
    await page.goto('./book.zh.html#client-sessions');
    await expect(page.locator('#client-sessions')).toBeInViewport();
  });
});
