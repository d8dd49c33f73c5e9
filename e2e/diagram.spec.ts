import { readFileSync } from 'node:fs';
import { ANY, en, matching } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, shareTo, test } from './helpers.ts';

const texts = en.diagram;

test('the sequence diagram: a link, the keyboard, a fold, the exports, and a phone', async ({ page }) => {
  await page.goto('./#run=AQDXhwskAK9f&t=3000&view=diagram');
  const rows = page.getByRole('listbox', { name: texts.title });
  const current = rows.getByRole('option', { selected: true });
  const count = async () => Number(await current.getAttribute('aria-setsize'));
  const folded = matching(texts.fold.commits('S4', ANY));
  await expect(current).toHaveAccessibleName(folded);
  const before = await count();
  expect(before).toBeLessThan(30);
  expect(await accessibilityViolations(page, { within: '.sequence' })).toEqual([]);

  await rows.press('Home');
  await expect(page).toHaveURL(/&t=\d{1,3}(\.\d+)?&/);
  await rows.press('End');
  await rows.press('Enter');
  await expect.poll(count).toBeGreaterThan(300);
  await current.click();
  await expect.poll(count).toBe(before);

  await page.getByRole('button', { name: texts.export.open }).dblclick();
  await page.getByLabel(texts.export.from).selectOption({ index: before - 1 });
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG' }).click();
  const svg = readFileSync(await (await saved).path(), 'utf8');
  expect(svg).toMatch(folded);
  expect(svg).not.toContain(texts.note.timesOut);
  await page.getByRole('radio', { name: 'Mermaid' }).press('Space');
  await expect(page.getByRole('group', { name: 'Mermaid' })).toHaveText(/^```mermaid\ssequenceDiagram\s/);
  await page.goto('./#run=AQFX8BgArH8&t=1500&g=2&view=diagram');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.getByRole('button', { name: texts.export.open }).click();
  await page.getByRole('radio', { name: 'Mermaid' }).press('Space');
  await expect(page.getByRole('group', { name: 'Mermaid' })).toHaveText(new RegExp(texts.band.group('β')));
  await page.setViewportSize({ width: 640, height: 400 });
  await expect(page.locator('.stage-svg')).toHaveCount(0);
  await expect(page.getByRole('group', { name: 'Mermaid' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.sandbox__words')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.sandbox__words')).toHaveText(/S\d/);

  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.locator('.stage-svg')).toHaveCount(0);
  await expect(rows).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press('Shift+D');
  await expect(page.locator('.stage-svg')).toBeVisible();
  await expect(page).not.toHaveURL(/view=diagram/);
});

test('the editor downloads a scenario’s diagram from its first caption, also for phones @slow', async ({ page }) => {
  await page.goto('./#example');
  await page.locator('.cm-content').fill('servers 3\nelect S1\n> Tea is served.\nwrite x←tea at S1');
  await expect(page.getByText('Tea is served.')).toHaveCount(2);
  await shareTo(page, 'image');
  await page.getByText(en.download.diagram, { exact: true }).click();
  await page.getByRole('radio', { name: texts.export.narrow }).press('Space');
  await expect(page.locator('.share-preview img')).toHaveJSProperty('naturalWidth', 360);
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG', exact: true }).click();
  const svg = readFileSync(await (await saved).path(), 'utf8');
  expect(svg).toContain('>Tea is served.</text>');
  expect(svg).not.toContain('RequestVote');
});
