import type { Page } from '@playwright/test';
import { en, facts, matching, zh } from '../src/testing/wording';
import {
  expect,
  openAt,
  openInspector,
  openPage,
  presetSettings,
  quietRun,
  runPaletteCommand,
  test,
  waitForPaint,
} from './helpers.ts';

const lastWords = (text: string) => text.split(' ').slice(-3).join(' ');

test.use({ viewport: { width: 1280, height: 720 }, drawers: ['timeline'] });

/** Selectors of the parts that must be visible at once without covering each other. */
const PARTS = ['.head', '.stage-pane', '.why', '.transport', '.time__picture'];

/** The smallest text that an audience can read, in pixels on a 1920 × 1080 screen. */
const MIN_PROJECTED_TEXT = 21;

/** Lists layout problems: parts that are off screen or overlap, and truncated text. */
async function layoutFaults(page: Page, expected: readonly string[] = PARTS): Promise<string[]> {
  // Some parts load after the first render.
  for (const part of expected) await expect(page.locator(part).first()).toBeAttached();
  return page.evaluate((parts) => {
    const { innerWidth: width, innerHeight: height } = window;
    const faults: string[] = [];
    const { scrollWidth, scrollHeight } = document.documentElement;
    if (scrollHeight > height) faults.push(`the page scrolls down by ${scrollHeight - height}`);
    if (scrollWidth > width) faults.push(`the page scrolls sideways by ${scrollWidth - width}`);
    const boxes = parts.map((part) => {
      const box = document.querySelector(part)?.getBoundingClientRect();
      return { part, box };
    });
    for (const [i, { part, box }] of boxes.entries()) {
      if (box === undefined || box.width < 40 || box.height < 20) {
        faults.push(`${part} is not there`);
        continue;
      }
      const isInside = box.left >= -1 && box.top >= -1 && box.right <= width + 1 && box.bottom <= height + 1;
      if (!isInside) faults.push(`${part} is out of sight`);
      for (const other of boxes.slice(i + 1)) {
        if (other.box === undefined) continue;
        const across = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
        const down = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
        if (across > 1 && down > 1) faults.push(`${part} overlaps ${other.part}`);
      }
    }
    for (const element of document.querySelectorAll('.page button, .page label, .page h1, .page h2, .page th')) {
      const { overflow, display } = getComputedStyle(element);
      if (element.closest('.unseen, .operations') !== null || display === 'contents') continue;
      const isCut = element.scrollWidth > element.clientWidth + 1 && overflow !== 'visible';
      if (element.clientWidth > 0 && isCut) faults.push(`cut off: ${element.textContent}`);
    }
    return [...new Set(faults)];
  }, expected);
}

/** The labels that extend outside the picture or overlap another server's. */
function stageFaults(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const stage = document.querySelector('.stage-svg')?.getBoundingClientRect();
    if (stage === undefined) return ['there is no stage'];
    const faults: string[] = [];
    const words = [...document.querySelectorAll('.stage text')]
      .filter((text) => text.textContent !== '' && text.closest('[display="none"], .message') === null)
      .map((text) => {
        const { server, label = server } = text.closest<SVGElement>('[data-server], [data-label]')?.dataset ?? {};
        return { text: text.textContent, server: label, box: text.getBoundingClientRect() };
      });
    for (const { text, box, server } of words) {
      const isInside = box.left >= stage.left - 1 && box.right <= stage.right + 1 && box.bottom <= stage.bottom + 2;
      if (!isInside || box.top < stage.top - 2) faults.push(`"${text}" of S${server} leaves the stage`);
      for (const other of words) {
        if (other.server === server) continue;
        const across = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
        const down = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
        if (across > 2 && down > 4) faults.push(`"${text}" of S${server} lies over "${other.text}"`);
      }
    }
    return faults;
  });
}

/** Texts smaller than `least`, in pixels of the screen. */
function smallTexts(page: Page, least: number): Promise<string[]> {
  return page.evaluate((pixels) => {
    const small = [...document.querySelectorAll('.page *')].filter((element) => {
      const own = [...element.childNodes].some((node) => node.nodeType === 3 && node.textContent?.trim() !== '');
      const isSeen = element.closest('.unseen, .skip') === null && element.getClientRects().length > 0;
      if (!own || !isSeen) return false;
      // Multiply the ancestors' zoom factors to get the element's scale on screen.
      let zoom = 1;
      for (let at: Element | null = element; at !== null; at = at.parentElement) {
        zoom *= Number(getComputedStyle(at).zoom) || 1;
      }
      return Number.parseFloat(getComputedStyle(element).fontSize) * zoom < pixels;
    });
    return [...new Set(small.map((element) => `${element.tagName} ${element.textContent}`))];
  }, least);
}

for (const servers of [3, 9]) {
  test(`cluster, long logs, time and controls of ${servers} servers fit on one screen`, async ({ page }) => {
    await openAt(page, quietRun(3, servers, 30), 10_000);
    await waitForPaint(page);
    expect(await layoutFaults(page)).toEqual([]);
    expect(await stageFaults(page)).toEqual([]);

    await page.keyboard.press('2');
    await page.keyboard.press('c');
    await expect(page.getByRole('button', { name: en.move.restart(2) })).toBeVisible();
    expect(await layoutFaults(page, [...PARTS, '.few'])).toEqual([]);
    // The timeline doesn't cut off the server's state.
    await openInspector(page);
    expect(await layoutFaults(page, ['.stage-pane', '.inspector', '.time__picture'])).toEqual([]);
  });
}

test('for an audience, the logs of nine servers fit on any screen', async ({ page }) => {
  await presetSettings(page, { theme: 'projector' });
  await openAt(page, quietRun(3, 9, 30), 10_000);
  for (const [width, height] of [
    [1280, 720],
    [1920, 1080],
  ]) {
    await page.setViewportSize({ width, height });
    await waitForPaint(page);
    expect(await layoutFaults(page)).toEqual([]);
  }
});

test('for an audience, the stage has most of the height, however long the sentence below it is', async ({ page }) => {
  await presetSettings(page, { theme: 'projector', drawers: [] });
  await openPage(page);
  expect((await page.locator('.stage').boundingBox())?.height).toBeGreaterThan(720 * 0.6);
  await openPage(page, '#scenario=figure-8');
  const stage = await page.locator('.stage').boundingBox();
  const sentences = new Set<string>();
  for (let i = 0; i < 12; i++) {
    await page.keyboard.press('Shift+ArrowRight');
    await waitForPaint(page);
    expect(await page.locator('.stage').boundingBox()).toEqual(stage);
    sentences.add(await page.locator('.sandbox__words').innerText());
  }
  expect(sentences.size).toBeGreaterThan(1);
});

test('what just happened is told to the end, with drawers and without', async ({ page }) => {
  for (const drawers of [[], ['timeline']]) {
    await presetSettings(page, { drawers });
    for (const [address, explanation] of [
      [
        '#scenario=check-quorum&t=350.58',
        en.ruleExplanations.quorumLost.why(facts({ members: [], others: [], nextVoters: [] })),
      ],
      ['#scenario=lease-read&t=218.641', en.ruleExplanations.readByLease.why(facts({ broken: '', members: [] }))],
      [
        '#scenario=joint-consensus&t=230.993',
        en.ruleExplanations.beginJoint.why(facts({ members: [], voters: [], nextVoters: [], broken: '' })),
      ],
      [
        '#scenario=read-index&t=190.442',
        en.ruleExplanations.serveRead.why(facts({ key: 'x', broken: '', members: [], others: [], nextVoters: [] })),
      ],
    ]) {
      await openPage(page, address);
      const sentence = page.locator('.sandbox__words');
      await expect(sentence).toContainText(/S\d/);
      for (const [width, height] of [
        [1440, 900],
        [1280, 720],
      ]) {
        await page.setViewportSize({ width, height });
        await waitForPaint(page);
        const hidden = await sentence.evaluate((box) => box.scrollHeight - box.clientHeight);
        expect(hidden, `${address} at ${width} × ${height}`).toBeLessThan(5);
      }
      await page.getByRole('button', { name: en.app.few.why }).click();
      await expect(page.getByRole('dialog').locator('.why__sentence')).toContainText(matching(lastWords(explanation)));
    }
  }
});

for (const theme of ['dark', 'projector']) {
  test(`nothing is truncated in Chinese in the ${theme} theme`, async ({ page }) => {
    await presetSettings(page, { theme, language: 'zh-CN' });
    if (theme === 'projector') await page.setViewportSize({ width: 1920, height: 1080 });
    await openAt(page, quietRun(3, 5, 30), 10_000);
    await waitForPaint(page);
    expect(await layoutFaults(page)).toEqual([]);
    expect(await stageFaults(page)).toEqual([]);
  });
}

for (const servers of [3, 9]) {
  test(`an audience can read everything about ${servers} servers, and the menu has the rest`, async ({ page }) => {
    await presetSettings(page, { theme: 'projector' });
    await page.setViewportSize({ width: 1920, height: 1080 });
    await openAt(page, quietRun(3, servers, 30), 10_000);
    await waitForPaint(page);
    expect(await layoutFaults(page)).toEqual([]);
    expect(await stageFaults(page)).toEqual([]);
    expect(await smallTexts(page, MIN_PROJECTED_TEXT)).toEqual([]);
    await runPaletteCommand(page, en.commands.compose.label);
    await expect(page.getByRole('dialog').getByRole('button', { name: en.client.send })).toBeVisible();
  });
}

for (const [scenario, time] of [
  ['joint-consensus', 248],
  ['add-server', 372],
  ['multi-raft', 330],
  ['prevote', 1008],
] as const) {
  test(`${scenario}: members, votes and groups fit on one screen in all languages`, async ({ page }) => {
    await openPage(page, `#scenario=${scenario}&t=${time}`);
    for (const language of ['en', 'zh-CN']) {
      if (language === 'zh-CN') await page.getByRole('button', { name: zh.languageMetadata.switchTo }).click();
      await expect(page.locator('html')).toHaveAttribute('lang', language);
      await waitForPaint(page);
      expect(await layoutFaults(page)).toEqual([]);
      expect(await stageFaults(page)).toEqual([]);
    }
  });
}

for (const [name, settings, width, height] of [
  ['for an audience', { theme: 'projector' }, 1280, 720],
  ['with large text', { scale: 1.5 }, 1280, 720],
  ['with large text in a narrow window', { scale: 1.5 }, 600, 800],
] as const) {
  test(`${name}, the help and the search stay within the window`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await presetSettings(page, { ...settings, motion: 'reduce' });
    await openPage(page);
    for (const key of ['?', 'Control+k']) {
      await page.keyboard.press(key);
      await expect(page.locator('dialog[open]').locator('kbd, [role=option]').first()).toBeVisible();
      await expect(page.locator('dialog[open]')).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('Escape');
      await expect(page.locator('dialog[open]')).toHaveCount(0);
    }
  });
}

for (const [scale, width, height] of [
  [1.25, 1280, 720],
  [1.5, 1280, 720],
  [2, 1920, 1080],
]) {
  test(`with text at ${scale * 100} % in ${width} pixels, a chapter shows picture, sentence and a term`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await presetSettings(page, { scale, motion: 'reduce' });
    await page.goto('./#story=leader-election');
    await page.getByRole('button', { name: en.pages.story.next, exact: true }).click();
    await page.locator('.tour__sentence .term').first().click();
    const card = page.locator('.term-card');
    await expect(card).toBeInViewport({ ratio: 1 });
    expect((await card.boundingBox())?.width).toBeCloseTo(300 * scale, 0);
    const bar = await page.locator('.reader__bar').boundingBox();
    for (const part of ['.stage', '.tour__sentence']) {
      const box = await page.locator(part).boundingBox();
      if (bar === null || box === null) throw new Error(`${part} or the controls are not shown`);
      // In a short window, the stage is next to the controls.
      const foot = box.x + box.width <= bar.x + scale ? height : bar.y + scale;
      expect(box.y + box.height).toBeLessThanOrEqual(foot);
    }
  });
}

test('on a phone, large text grows only as far as the menu stays in reach', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await presetSettings(page, { scale: 2 });
  await openPage(page);
  await expect(page.getByRole('button', { name: en.app.header.menu, exact: true })).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await expect(page.locator('.page')).toHaveCSS('zoom', '1.3');
});
