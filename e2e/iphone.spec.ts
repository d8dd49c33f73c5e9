/** WebKit lays out some boxes differently, but only if the page loads at a phone's size. Resizing hides the problem. */

import { writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { CHAPTERS } from '../src/content/chapters/catalog.ts';
import { TOURS } from '../src/content/tours/catalog.ts';
import { en } from '../src/testing/wording';
import { PAGES } from './all-pages.ts';
import { openWebKit } from './browser-engines.ts';
import { test } from './class-fixture.ts';

const SERVER = '.server__disc';

const WITH_SERVERS = [
  '#story=tour&cue=disagree',
  ...[...TOURS, ...CHAPTERS].map(({ id }) => `#story=${id}`),
  '#challenge=near-tie',
  'embed.html?seed=3',
  'embed.html?scenario=split-vote&t=368&views=cluster,log,inspector',
  'embed.html?story=tour',
  'embed.html?story=partition',
  'embed.html?challenge=near-tie',
  'embed.html?challenge=write-grant-vote',
  'embed.html?challenge=server-first-vote',
  'article.html',
];

/** Runs in the outer page, which holds the phone-sized frame. */
function faultsOnPhone(selector: string): string[] {
  const page = window.frames[0].document;
  const roots = [page, ...[...page.querySelectorAll('*')].flatMap(({ shadowRoot }) => shadowRoot ?? [])];
  const all = (wanted: string) =>
    roots.flatMap((root) => [...root.querySelectorAll(wanted)]).filter((one) => one.getClientRects().length > 0);
  const heightOf = (one: Element | null) => one?.getBoundingClientRect().height ?? 0;
  if (all('[data-prerendered], [aria-busy=true]').length > 0) return ['it is loading'];
  // Match each part separately, because a selector can't reach into a figure's shadow root.
  const has = (wanted: string) => roots.some((root) => root.querySelector(wanted) !== null);
  if (!selector.split(/ (?![^(]*\))/).every(has)) return [`it has no ${selector}`];
  return [
    ...all('.stage, .figure__stage')
      .filter((stage) => heightOf(stage) < 60 || heightOf(stage.querySelector('.server__disc')) < 5)
      .map((stage) => `the stage in .${stage.parentElement?.className} shows no servers`),
    // A phone leaves out the pictures on cards.
    ...(has('.server__disc:not(.card__figure *)') && !all('.server__disc').some((one) => heightOf(one) > 10)
      ? ['no server has a size']
      : []),
    ...all('.term')
      .filter((term) => getComputedStyle(term).textDecorationLine !== 'underline')
      .map((term) => `“${term.textContent}” has no underline`),
    ...(page.documentElement.scrollWidth > 390 ? ['it is too wide'] : []),
  ];
}

test('in WebKit at 390 × 664, every kind of page, embed and figure draws its servers', async ({ baseURL }, info) => {
  test.setTimeout(900_000);
  const tab = await openWebKit();
  if (tab === null) return test.skip(true, 'WebKit is not installed.');
  const pages = new Map([...Object.values(PAGES).flat(), ...WITH_SERVERS.map((address) => [address, SERVER] as const)]);
  const softly = expect.configure({ soft: true, timeout: 20_000 });
  try {
    for (const [address, selector] of pages) {
      await tab.goto(`${baseURL}phone.html?${encodeURIComponent(address)}`);
      // Embeds draw a bare cluster until their controls have loaded.
      const sign = address.startsWith('embed')
        ? `${address.includes('write-') ? 'textarea' : 'button'} ${selector}`
        : selector;
      await softly.poll(() => tab.evaluate(`(${faultsOnPhone})(${JSON.stringify(sign)})`), address).toEqual([]);
      writeFileSync(info.outputPath(`${address.replace(/\W+/g, '_')}.png`), await tab.screenshot());
    }
  } finally {
    await tab.close();
  }
});

test('in WebKit at 390 × 664, a phone in a class draws the step and the poll', async ({ page, classServer }, info) => {
  const tab = await openWebKit();
  if (tab === null) return test.skip(true, 'WebKit is not installed.');
  const expectDrawn = async (name: string, sign: string) => {
    await expect.poll(() => tab.evaluate(`(${faultsOnPhone})('${sign} ${SERVER}')`), name).toEqual([]);
    writeFileSync(info.outputPath(`${name}.png`), await tab.screenshot());
  };
  try {
    await page.goto(classServer.forYou);
    await expect(page.getByText(en.classPoll.desk.phones(0))).toBeVisible();
    await page.goto(new URL('#lecture=tour&cue=lacks', classServer.forYou).href);
    // Only a page of the same origin can look into the frame.
    await tab.goto(new URL('embed.html', classServer.forPhones).href);
    await tab.evaluate(
      `document.body.innerHTML = '<iframe width=390 height=664 src="${classServer.forPhones}"></iframe>'`,
    );
    await expectDrawn('step', '.class__sentence');
    await page.getByRole('button', { name: en.classPoll.ask }).click();
    await expectDrawn('poll', '.class__own');
  } finally {
    await tab.close();
  }
});

test.describe('with a touch screen, and without what iOS 16.4 lacks', () => {
  test.use({ viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true });
  test.beforeEach(({ page }) =>
    page.addInitScript(`
      for (const name of ['fullscreenEnabled', 'fullscreenElement', 'exitFullscreen']) delete Document.prototype[name];
      delete Element.prototype.requestFullscreen;
      delete HTMLElement.prototype.showPopover;
      delete URL.canParse;
      const { replaceSync } = CSSStyleSheet.prototype;
      CSSStyleSheet.prototype.replaceSync = function (css) { replaceSync.call(this, css.replaceAll('light-dark', 'unknown')) };`),
  );

  test('no field makes iOS zoom, and every picture can be pinched larger', async ({ page }) => {
    for (const [address, selector] of [...Object.values(PAGES).flat(), ['#story=tour', SERVER]]) {
      await page.goto('about:blank');
      await page.goto(`./${address}`);
      await expect(page.locator('#root').locator(selector).first()).toBeAttached();
      const small = await page
        .locator('input:not([type=radio], [type=checkbox], [type=range], [type=file]), select, textarea, .cm-content')
        .evaluateAll((all) =>
          all.filter((one) => Number.parseFloat(getComputedStyle(one).fontSize) < 16).map((one) => one.className),
        );
      const rigid = await page.locator(':has(.server__disc)').evaluateAll((all) =>
        all
          // An element that has just been replaced has no styles at all.
          .filter((one) => one.isConnected && !/auto|manipulation|pinch/.test(getComputedStyle(one).touchAction))
          .map((one) => one.getAttribute('class')),
      );
      expect.soft({ small, rigid }, address).toEqual({ small: [], rigid: [] });
    }
  });

  test('a glossary word opens and closes, and the keys for full screen and QR code do no harm', async ({ page }) => {
    await page.goto('./#question=committed-or-applied');
    const [term, card] = [page.locator('#root .term').first(), page.locator('.term-card')];
    await term.tap();
    await expect(card).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(term).toBeFocused();
    await term.tap();
    await page.touchscreen.tap(4, 300);
    await expect(card).toHaveCount(0);
    for (const address of ['#play', '#lecture=leader-election']) {
      await page.goto('about:blank');
      await page.goto(`./${address}`, { waitUntil: 'networkidle' });
      await page.keyboard.type('fq', { delay: 500 });
      expect(await page.pageErrors()).toEqual([]);
      await expect(page.locator('.failure')).toHaveCount(0);
    }
  });

  test('a figure has its colors, light and dark', async ({ page }) => {
    await page.goto('article.html');
    await page.evaluate(() => document.body.style.setProperty('--raft-leader', 'initial'));
    const leader = page.getByRole('figure', { name: 'A write' }).locator('.is-leader .server__disc').first();
    await expect(leader).toHaveCSS('fill', 'rgb(2, 94, 196)');
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect(leader).toHaveCSS('fill', 'rgb(90, 156, 254)');
  });
});
