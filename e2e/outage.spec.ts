import { readFileSync } from 'node:fs';
import { MILLISECOND as MS, withRecordedAction } from '../src/engine/sim';
import { ANY, en, matching } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, openAt, openPage, quietRun, test, toggleTool } from './helpers.ts';

const { timeline } = en.tables;

test('a gap says how long it lasted, and opens the outcomes that the timeouts redraw', async ({ page }) => {
  // S4 crashes at 1,000 ms, and S2 wins at 1,140 ms.
  await openPage(page, '#run=AQHQKj0JBDBVSw&t=1400');
  const label = timeline.unavailable(140 * MS);
  await expect(page.locator('.why__sentence')).toContainText(label);
  await expect(page.locator('.timeline-outage')).toHaveText(label);
  const gap = (await page.locator('.availability .is-gap').boundingBox())!;
  await page.mouse.click(gap.x + gap.width / 2, gap.y + gap.height / 2);
  const splits = async () => {
    const text = await page.locator('[aria-busy="false"] .spread__splits').innerText();
    return Number(matching(en.dialogs.outages.splits(ANY, 200)).exec(text)?.[1]);
  };
  expect(await splits()).toBeLessThan(50);
  await expect(page.locator('.spread__own')).toHaveText(en.dialogs.outages.yours(140 * MS));
  // Axe mistakes a link for a skip link while it's scrolled out of view.
  await page.getByRole('link', { name: en.panels.sliders.experiments }).scrollIntoViewIfNeeded();
  expect(await accessibilityViolations(page)).toEqual([]);

  // The dots change while the thumb is still held, and the run changes only when the reader applies them.
  const longest = page.getByRole('slider', { name: en.panels.timing.electionMax });
  await longest.scrollIntoViewIfNeeded();
  const track = (await longest.boundingBox())!;
  const xOf = async (stop: number) =>
    track.x + 10 + ((track.width - 20) * stop) / Number(await longest.getAttribute('max'));
  const stop = Number(await longest.inputValue());
  const link = page.url().split('&')[0];
  await page.mouse.move(await xOf(stop), track.y + track.height / 2);
  await page.mouse.down();
  await page.mouse.move(await xOf(stop - 5), track.y + track.height / 2, { steps: 5 });
  await expect.poll(splits).toBeGreaterThan(185);
  await page.mouse.up();
  await expect(page.locator('.spread__faint')).toHaveAttribute('d', /(M[^M]+){200}/);
  expect(page.url()).toContain(link);
  await page.getByRole('button', { name: en.dialogs.outages.apply }).click();
  await expect(page.locator('.spread')).toHaveCount(0);
  await expect.poll(() => page.url().split('&')[0]).not.toBe(link);
});

test('under load, the timeline plots each write and exports as SVG @slow', async ({ page }) => {
  await openAt(page, withRecordedAction(quietRun(3, 5, 40), 900 * MS, { type: 'crash', server: 1 }), 1200);
  await toggleTool(page, en.app.tools.names.timeline);
  await expect(page.locator('.timeline-latency path').last()).toHaveAttribute('d', /(M[^M]+){3}/);
  await page.getByRole('button', { name: timeline.export.open }).click();
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'SVG' }).click()]);
  const svg = readFileSync(await file.path(), 'utf8');
  for (const text of [timeline.latency, '>S5<']) expect(svg).toContain(text);
  expect(svg.match(/<path/g)?.length).toBeGreaterThan(100);
});
