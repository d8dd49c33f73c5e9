/** The search knows every destination that the site's lists link to. */
import { en } from '../src/testing/wording';
import { expect, test } from './helpers.ts';

/** Each list, and the elements that hold the titles of its links. */
const LISTS = {
  '#learn': 'main a :is(h2, h3)',
  '#games': 'main a :is(h2, h3)',
  '#reference': 'main li > a[href^="#story"]',
  '#failures': 'main li .voice',
  '#levels': '.challenges__row > :first-child',
  '#challenges': '.challenges__row > :first-child',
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
