import type { Page } from '@playwright/test';
import { accessibilityViolations } from './axe.ts';
import { expect, test } from './helpers.ts';

const time = (page: Page) => Number(/&t=([\d.]+)/.exec(page.url())?.[1]);
/** The option that a screen reader would read. */
const active = (page: Page) => page.locator('.diagram').getByRole('option', { selected: true });

test('the space-time diagram: a link, causes and effects, the list, a click, and the way back', async ({ page }) => {
  await page.goto('./#scenario=two-leaders&t=1700&view=diagram');
  const diagram = page.getByRole('region', { name: 'Space-time diagram' });
  await expect(diagram.locator('[data-rows]')).toBeVisible();
  await page.keyboard.press('0');

  const list = diagram.getByRole('listbox', { name: 'Events in view' });
  await expect(list.getByRole('option').first()).toHaveAttribute('aria-setsize', '208');
  // The list is where the play head is.
  await expect(list.getByRole('option').first()).toHaveAccessibleName(/^1,6\d\d\sms/);
  await list.focus();
  await page.keyboard.press('Home');
  await expect(list.getByRole('option').first()).toHaveAccessibleName(/^20\sms/);
  await expect(active(page)).toHaveAttribute('aria-posinset', '1');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(active(page)).toHaveAccessibleName(/^20\sms\s*S1 started term 1 and voted for itself$/);
  await expect.poll(() => time(page)).toBe(20.001);

  const chosen = diagram.getByRole('region', { name: 'Selected event' });
  await page.keyboard.press('>');
  await expect(diagram.getByRole('button', { name: 'Effects' })).toHaveAttribute('aria-pressed', 'true');
  await expect(chosen).toContainText(/could have influenced \d+ later events/);

  await page.keyboard.press('End');
  await list.evaluate((element) => element.scrollTo(0, element.scrollHeight * 0.55));
  await list.getByRole('option', { name: 'Third vote arrived, winning' }).click();
  // The list has the focus, because its rows are replaced while scrolling.
  await expect(list).toBeFocused();
  const causes = chosen.getByRole('list', { name: 'What led to this' });
  await expect(causes).toContainText('S3 last heard from S1');
  await expect(causes).toContainText('AppendEntries from S1 to S3 lost on a cut link');
  await causes.getByRole('button', { name: 'lost on a cut link' }).click();
  await expect(chosen.getByRole('heading', { level: 2 })).toContainText('lost on a cut link');
  expect(await accessibilityViolations(page, { within: '.diagram' })).toEqual([]);

  const before = time(page);
  const box = await diagram.locator('canvas').boundingBox();
  if (box === null) throw new Error('The diagram is not there.');
  await page.mouse.click(box.x + box.width * 0.8, box.y + box.height * 0.06);
  await expect.poll(() => time(page)).toBeGreaterThan(before + 300);

  await page.setViewportSize({ width: 390, height: 780 });
  await expect(diagram.locator('canvas')).toBeVisible();
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);

  await page.keyboard.press('Escape');
  await expect(page.locator('[data-server="1"]')).toBeVisible();
  expect(page.url()).not.toContain('view=diagram');
  await page.keyboard.press('Shift+D');
  // All of it is there while the run rests.
  await expect(diagram.locator('.timeline-mark').first()).toBeVisible();
  expect(page.url()).toContain('view=diagram');
  await list.focus();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Cluster', exact: true })).toBeFocused();
});
