import { expect, test } from '@playwright/test';
import { en, matching, zh } from '../src/testing/wording';

test('the page opens with its title', async ({ page }) => {
  await page.goto('./');
  await expect(page).toHaveTitle(matching(en.pages.titles.home));
  await expect(page.locator('#root')).toBeAttached();
});

test('a page for link previews redirects to its content, and foreign scripts are blocked', async ({ page }) => {
  for (const path of ['c/reads.html', 'embed.html', '']) {
    await page.goto(`./${path}`);
    if (path === 'c/reads.html') await expect(page).toHaveURL(/raftarium\/#story=reads&cue=/);
    const hasRun = await page.evaluate(() => {
      const script = document.createElement('script');
      script.textContent = 'window.name = "foreign"';
      document.head.append(script);
      return window.name === 'foreign';
    });
    expect(hasRun, path).toBe(false);
  }
});

test('an outdated browser gets an explanation in its language @slow', async ({ page, browser, baseURL }) => {
  const old = () => {
    Reflect.deleteProperty(Array.prototype, 'toSorted');
  };
  await page.addInitScript(old);
  for (const path of ['', 'embed.html']) {
    await page.goto(`./${path}`);
    await expect(page.getByRole('alert')).toHaveText(matching(en.app.error.old));
    await expect(page.locator('#root')).toHaveCount(0);
  }
  // If the startup check doesn't cover the missing feature, the page starts and shows the same message after an error.
  const partly = await browser.newPage({ baseURL });
  await partly.addInitScript(() => {
    CSS.supports = () => false;
  });
  await partly.goto('./');
  await expect(partly.getByRole('heading', { level: 1 })).toHaveText(en.home.title);
  await partly.evaluate(`setTimeout(() => noSuchCall())\n//# sourceURL=${new URL('assets/ours.js', partly.url())}`);
  await expect(partly.getByRole('heading', { level: 1 })).toHaveText(matching(en.app.error.old));
  await partly.close();
  const chinese = await browser.newPage({ baseURL, locale: 'zh-CN' });
  await chinese.addInitScript(old);
  await chinese.goto('./');
  await expect(chinese.getByRole('alert')).toHaveText(matching(zh.app.error.old));
  await chinese.close();
});
