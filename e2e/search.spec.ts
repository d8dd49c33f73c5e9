/** The search knows every destination that the site's lists link to. */
import { en } from '../src/testing/wording';
import { expect, test } from './helpers.ts';

/** Each list, and the elements that hold the titles of its links. */
const LISTS = {
  '#learn': 'main a :is(h2, h3)',
  '#reference': 'main li > a[href^="#story"]',
  '#practice&kind=story': 'main a[href^="#story"] h3',
  '#practice&kind=challenge': 'main a h3',
  '#practice&kind=level': 'main a h3',
  '#practice&kind=puzzle': 'main a h3',
};

for (const [hash, selector] of Object.entries(LISTS))
  test(`everything on ${hash} is found by its title`, async ({ page }) => {
    await page.goto(`./${hash}`);
    await expect(page.locator(selector).first()).toBeVisible();
    // Numbers and subtitles are in elements of their own.
    const titles = await page.locator(selector).evaluateAll((all) =>
      all.map(({ childNodes }) =>
        [...childNodes]
          .flatMap((node) => (node instanceof Text ? node.data : []))
          .join('')
          .trim(),
      ),
    );
    await page.keyboard.press('Control+k');
    for (const title of titles) {
      await page.getByRole('combobox', { name: en.search.field }).fill(title);
      const first = page.locator('.search__item:nth-child(-n + 4) .search__title');
      await expect(first.filter({ hasText: title }).first(), title).toBeVisible();
    }
  });
