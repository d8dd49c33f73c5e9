/** Each page listed in `all-pages.ts` opens without an error. */
import { PAGES } from './all-pages.ts';
import { expect, goTo, test } from './helpers.ts';

for (const [address, selector] of Object.values(PAGES).flat()) {
  test(`${address} opens`, async ({ page }) => {
    await goTo(page, address);
    await expect(page.locator('#root').locator(selector).first()).toBeVisible();
    await expect(page.locator('[aria-busy=true], .missing')).toHaveCount(0);
  });
}
