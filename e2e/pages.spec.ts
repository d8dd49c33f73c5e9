/** Each page listed in `all-pages.ts` opens without an error, and paints all its marks. */
import { readdirSync, readFileSync } from 'node:fs';
import { PAGES } from './all-pages.ts';
import { expect, goTo, test } from './helpers.ts';
import { expectMarksPainted } from './painted-marks.ts';

for (const [address, selector] of Object.values(PAGES).flat()) {
  test(`${address} opens`, async ({ page }) => {
    await goTo(page, address);
    await expect(page.locator('#root').locator(selector).first()).toBeVisible();
    await expect(page.locator('[aria-busy=true], .missing')).toHaveCount(0);
    await expectMarksPainted(page);
  });
}

const filesIn = (folder: string, ending: string) =>
  readdirSync(folder)
    .filter((name) => name.endsWith(ending))
    .map((name) => ({ name, text: readFileSync(`${folder}/${name}`, 'utf8') }));

// If this fails, add the missing sheet to `src/site/styles.ts`.
test('prerendered pages have their styles before any script arrives', async ({ page }) => {
  const [inlined] = /<style>.*?<\/style>/s.exec(readFileSync('dist/index.html', 'utf8'))!;
  const sheets = filesIn('dist/assets', '.css').map(({ text }) => text);
  const styled = [...sheets.join('').matchAll(/\}\.([\w-]+)\{|^\.([\w-]+)\{/gm)].map(([, a, b]) => a ?? b);
  const late = styled.filter((name) => !inlined.includes(`.${name}`)).map((name) => `.${name}`);
  const pages = filesIn('dist/first', '.en.html');
  expect(pages).not.toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.setContent(inlined.replace(/@font-face\{.*?\}/g, ''));
  for (const { name, text } of pages) {
    const unstyled = await page.evaluate(
      ({ text, late }) => {
        document.body.innerHTML = text;
        return late.filter((selector) => document.querySelector(selector));
      },
      { text, late },
    );
    expect.soft(unstyled, `classes that have no style yet in ${name}`).toEqual([]);
    await expectMarksPainted(page, name);
  }
});
