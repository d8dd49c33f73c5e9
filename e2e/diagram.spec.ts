import type { Page } from '@playwright/test';
import { ANY, en, exactly, facts, matching } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, test } from './helpers.ts';

const LOST_ON_CUT = en.simulatorEventExplanations.lose.step(
  facts({ message: 'AppendEntries', server: 1, other: 3, reason: 'cut' }),
);

const time = (page: Page) => Number(/&t=([\d.]+)/.exec(page.url())?.[1]);
/** The option that a screen reader would read. */
const active = (page: Page) => page.locator('.diagram').getByRole('option', { selected: true });

test('the space-time diagram: a link, causes and effects, the list, a click, and the way back', async ({ page }) => {
  await page.goto('./#scenario=two-leaders&t=1700&view=diagram');
  const diagram = page.getByRole('region', { name: en.diagram.title });
  await expect(diagram.locator('[data-rows]')).toBeVisible();
  await page.keyboard.press('0');

  const list = diagram.getByRole('listbox', { name: en.diagram.events });
  await expect(list.getByRole('option').first()).toHaveAttribute('aria-setsize', '208');
  // The list scrolls to the playhead.
  await expect(list.getByRole('option').first()).toHaveAccessibleName(/^1,6\d\d\sms/);
  await list.focus();
  await page.keyboard.press('Home');
  await expect(list.getByRole('option').first()).toHaveAccessibleName(/^20\sms/);
  await expect(active(page)).toHaveAttribute('aria-posinset', '1');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(active(page)).toHaveAccessibleName(
    exactly(`20 ms ${en.ruleExplanations.beginElection.step(facts({ server: 1, term: 1 }))}`),
  );
  await expect.poll(() => time(page)).toBe(20.001);

  const chosen = diagram.getByRole('region', { name: en.diagram.chosen });
  await page.keyboard.press('>');
  await expect(diagram.getByRole('button', { name: en.diagram.future })).toHaveAttribute('aria-pressed', 'true');
  await expect(chosen).toContainText(
    matching(en.diagram.counts(null, ANY, false), en.diagram.counts(ANY, ANY, false), en.diagram.counts(0, ANY, false)),
  );

  await page.keyboard.press('End');
  await list.evaluate((element) => element.scrollTo(0, element.scrollHeight * 0.55));
  await list
    .getByRole('option', {
      name: en.ruleExplanations.winElection.step(facts({ count: 3, majority: 3, nextVoters: [] })),
    })
    .click();
  // The list holds the focus instead of a row, because rows are replaced while scrolling.
  await expect(list).toBeFocused();
  const causes = chosen.getByRole('list', { name: en.diagram.because });
  await expect(causes).toContainText(en.simulatorEventExplanations.lastHeard.step(facts({ server: 3, other: 1 })));
  await expect(causes).toContainText(LOST_ON_CUT);
  await causes.getByRole('button', { name: LOST_ON_CUT }).click();
  await expect(chosen.getByRole('heading', { level: 2 })).toContainText(LOST_ON_CUT);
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
  // The diagram is drawn in full even though the run is paused.
  await expect(diagram.locator('.timeline-mark').first()).toBeVisible();
  expect(page.url()).toContain('view=diagram');
  await list.focus();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: en.app.regions.stage, exact: true })).toBeFocused();
});
