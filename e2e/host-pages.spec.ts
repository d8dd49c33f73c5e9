/** Figures and embeds in pages that we don't control: their layout, encoding, direction, theme, and security policy. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { en } from '../src/testing/wording';

const SCRIPT = '<script src="figure.js" defer></script>';
const STEPS = 'servers 3\n> S1 wins.\nS1 times out\n> It writes.\nwrite x=1 at S1';
const block = (text: string) => `<pre class="raft">${text}</pre>`;

async function openHost(page: Page, body: string, headers: Record<string, string> = {}): Promise<void> {
  const html = `<!doctype html><html lang="en"><title>Host</title><body>${body}`;
  await page.route('**/host.html', (route) =>
    route.fulfill({ headers: { 'content-type': 'text/html; charset=utf-8', ...headers }, body: html }),
  );
  await page.goto('host.html');
}

test('a figure has a natural width, which gives way on a phone', async ({ page }) => {
  const styles = ['width:fit-content', 'float:left', 'display:inline-block', 'display:table'];
  const wrapped = styles.map((style) => `<div style="${style}">${block('servers 3\nfigure live')}</div>`);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openHost(page, SCRIPT + wrapped.join(''));
  const widths = () => page.getByRole('figure').evaluateAll((all) => all.map(({ clientWidth }) => clientWidth));
  await expect.poll(widths).toEqual(styles.map(() => 680));
  await page.setViewportSize({ width: 360, height: 664 });
  await expect.poll(widths).toEqual(styles.map(() => 344));
});

test('figures out of view wait their turn, but all of them print, even under Trusted Types @slow', async ({ page }) => {
  await page.addInitScript(() => {
    Reflect.set(window, 'setTimeout', () => 0);
    // This runs before the figures clear their printed steps.
    addEventListener('afterprint', () => {
      const roots = [...document.querySelectorAll('raftarium-figure')].map(({ shadowRoot }) => shadowRoot);
      document.title = roots.map((root) => root?.querySelectorAll('.figure__sheet svg:has(text)').length).join('');
    });
  });
  await openHost(page, SCRIPT + block(STEPS).repeat(8), {
    'content-security-policy': "require-trusted-types-for 'script'; trusted-types 'none'",
  });
  await expect(page.getByRole('figure').first()).toBeVisible();
  expect(await page.getByRole('figure').count()).toBeLessThan(5);
  await page.pdf();
  expect(await page.title()).toBe('3'.repeat(8));
});

test('a printed iframe shows every server @slow', async ({ page }) => {
  await openHost(
    page,
    '<iframe src="embed.html#scenario=split-vote&t=500&views=cluster" width="640" height="420"></iframe>',
  );
  const servers = page.frameLocator('iframe').locator('[data-server]');
  await expect(servers).toHaveCount(5);
  // This listener runs while the real print layout applies. Emulating print would let the picture redraw first.
  await servers.evaluateAll((all) => {
    const paper = matchMedia('print');
    const bottomOf = (one: Element | null) => one?.getBoundingClientRect().bottom ?? 0;
    paper.onchange = () => {
      const edge = bottomOf(document.querySelector('.embed__top'));
      if (paper.matches) document.title = `${all.filter((one) => bottomOf(one) > edge).length} cropped`;
    };
  });
  await page.pdf();
  expect(await page.frames()[1].title()).toBe('0 cropped');
});

test('the text after a figure that starts late drives only that figure @slow', async ({ page }) => {
  const later = `<div style="height:200vh"></div>${block(STEPS)}<p data-raft-scroll="2">Then</p>`;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openHost(
    page,
    `${block(STEPS)}${later}<div style="height:300vh"></div><script>scrollTo(0, 1e4)</script>${SCRIPT}`,
  );
  await expect(page.locator('.figure__caption')).toHaveText(['', 'It writes.']);
});

test('each caption has its own direction, whatever the page’s is @slow', async ({ page }) => {
  const text = 'servers 3\nfigure still\n> S1 מנצח בבחירות.\nS1 times out';
  await openHost(page, `${SCRIPT}${block(text)}<div dir="rtl">${block(STEPS)}${block('servers 3\nfigure live')}</div>`);
  const directions = () =>
    page
      .locator('.figure__caption p, .live__narration')
      .evaluateAll((all) => all.map((one) => getComputedStyle(one).direction));
  await expect.poll(directions).toEqual(['rtl', 'ltr', 'ltr']);
});

test('the scripts that other pages load read the same in any encoding', () => {
  for (const name of ['figure.js', 'embed.js', 'embed-deck.js'])
    expect(/\P{ASCII}/u.exec(readFileSync(`dist/${name}`, 'utf8'))?.[0], name).toBeUndefined();
});

test('the element follows a theme that changes no attribute @slow', async ({ page }) => {
  await openHost(page, '<raftarium-embed scenario="split-vote"></raftarium-embed><script src="embed.js"></script>');
  const root = page.frameLocator('iframe').locator('html');
  await expect(root).toHaveAttribute('data-theme', 'light');
  await page.addStyleTag({ content: 'main, body { background: oklch(0.2 0 0); color: #eee }' });
  await expect(root).toHaveAttribute('data-theme', 'dark');
});

test('a tour’s captions and questions show without the cluster, and a question without narration @slow', async ({
  page,
}) => {
  const question = 'story=tour&t=cue:leader';
  await page.goto(`embed.html#${question}`);
  const asked = await page.locator('.tour__question').first().innerText();
  for (const options of ['views=log', 'views=sequence', 'narration=off']) {
    await page.goto('about:blank');
    await page.goto(`embed.html#${question}&${options}`);
    await expect(page.getByText(asked).first()).toBeInViewport();
  }
});

test('the Embed page offers no code for a mistake, and no layout that the steps override @slow', async ({ page }) => {
  const { copy, fixFirst, page: words } = en.share;
  const texts = en.embedBuilder.figure;
  await page.addInitScript((text) => localStorage.setItem('raftarium.example', text), 'servers 3\nelect S9');
  await page.goto('#embed');
  await page.getByText(words.options, { exact: true }).click();
  const layout = page.getByRole('group', { name: words.arrangement });
  await expect(layout).toBeVisible();
  await page.getByRole('radio', { name: texts.sources.part }).click();
  await expect(layout).toBeHidden();
  await page.getByRole('radio', { name: texts.sources.own }).click();
  await expect(page.getByText(fixFirst)).toBeVisible();
  await expect(page.getByRole('button', { name: copy, exact: true })).toBeHidden();
});

for (const name of ['far', 'Far away'])
  test(`a link plays a step of a figure that hasn’t started yet (${name}) @slow`, async ({ page }) => {
    // Without timers, the figure waits until the click.
    await page.addInitScript(() => {
      const { setTimeout } = window;
      Reflect.set(window, 'setTimeout', () => 0);
      addEventListener('click', () => Object.assign(window, { setTimeout }), true);
    });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const link = `<a href="#" data-raft-step="2" data-raft-figure="${name}">Go</a><div style="height:200vh"></div>`;
    await openHost(page, `${SCRIPT}${link}<pre class="raft" id="far"># Far away\n${STEPS}</pre>`);
    await page.locator('[data-raft-step]').click();
    await expect(page.locator('.figure__caption')).toHaveText('It writes.');
  });

test('a custom element without an image prints its frame @slow', async ({ page }) => {
  await openHost(
    page,
    '<raftarium-embed scenario="split-vote"><p>A vote</p></raftarium-embed><script src="embed.js"></script>',
  );
  await expect(page.getByText('A vote')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(page.frameLocator('iframe').locator('[data-server="1"]')).toBeVisible();
  await expect(page.locator('iframe')).toBeVisible();
});
