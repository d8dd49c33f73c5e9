/**
 * Tests a story from a reader's point of view: by keyboard, by touch, in all languages, and to the sandbox and back.
 */
import type { Page } from '@playwright/test';
import { runnerImport } from 'vite';
import { CHAPTERS } from '../src/content/chapters';
import type { Language } from '../src/i18n';
import {
  ANY_TEXT,
  captionOf,
  describeServer,
  en,
  frozenTextsOf,
  inState,
  matching,
  startingWith,
  titleOf,
  zh,
} from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import {
  chooseFromMenu,
  descriptionOf,
  emulateReducedMotion,
  expect,
  goTo,
  openPage,
  presetSettings,
  serverLocator,
  test,
  waitForPaint,
} from './helpers.ts';

let loading: ReturnType<typeof loadTexts> | undefined;
const loadTexts = () => runnerImport<typeof import('./captions.ts')>('./e2e/captions.ts', { configFile: false });

// This file takes the longest, so its tests are spread across all workers.
test.describe.configure({ mode: 'parallel' });

interface Said {
  readonly id: string;
  readonly caption: string;
}

/** The texts of a chapter at each step of its main path. */
async function saidIn(id: string, language: Language): Promise<readonly Said[]> {
  loading ??= loadTexts();
  return (await loading).module.captionsOf(language, id);
}

/** Lists the parts that are off screen, truncated, or overlapping. */
function layoutFaults(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const faults: string[] = [];
    const { scrollWidth, scrollHeight } = document.documentElement;
    if (scrollHeight > innerHeight) faults.push(`the page scrolls down by ${scrollHeight - innerHeight}`);
    if (scrollWidth > innerWidth) faults.push(`the page scrolls sideways by ${scrollWidth - innerWidth}`);
    const parts = ['.head', '.tour__sentence', '.controls', '.step-progress', '.tour__stage'];
    const boxes = parts.flatMap((part) => {
      const box = document.querySelector(part)?.getBoundingClientRect();
      return box === undefined ? [] : [{ part, box }];
    });
    for (const [i, { part, box }] of boxes.entries()) {
      if (box.bottom > innerHeight + 1 || box.right > innerWidth + 1 || box.height < 20)
        faults.push(`${part} is cut off`);
      for (const other of boxes.slice(i + 1)) {
        const across = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
        const down = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
        if (across > 1 && down > 1) faults.push(`${part} overlaps ${other.part}`);
      }
    }
    const said = document.querySelector('.tour__words');
    if (said !== null && said.scrollHeight > said.clientHeight + 1) faults.push('the caption is cut off');
    return faults;
  });
}

const caption = (page: Page) => page.locator('.tour__sentence');
const playing = (page: Page) => page.locator('.tour__main[data-playing="true"]');

async function expectStep(page: Page, said: Said, index: number): Promise<void> {
  // For screen readers, the caption may be followed by a question.
  await expect(caption(page)).toContainText(said.caption);
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', String(index + 1));
  await expect(page).toHaveURL(new RegExp(`#story=[a-z0-9-]+&cue=${said.id}$`));
  await expect(playing(page)).toHaveCount(0);
}

/** Whether a question is open, in which case its answers replace the Next button. */
const isAsking = (page: Page) => page.getByRole('button', { name: en.tour.skip }).isVisible();

const KEYS = ['Space', 'Enter', 'ArrowRight', 'PageDown'];

const pressNext = (page: Page, i: number) => page.keyboard.press(KEYS[i % KEYS.length]);

test.describe('on a screen of 1280 × 720', () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  test('a whole chapter by keyboard: each key advances, and the button never moves', async ({ page }) => {
    const said = await saidIn('leader-election', 'en');
    await emulateReducedMotion(page);
    await page.goto('./#story=leader-election');
    const next = page.getByRole('button', { name: en.pages.story.next, exact: true });
    await expectStep(page, said[0], 0);
    const place = await next.boundingBox();
    for (const [i, position] of said.entries()) {
      await expectStep(page, position, i);
      expect(await layoutFaults(page), position.id).toEqual([]);
      if (i + 1 === said.length) break;
      if (!(await isAsking(page))) expect(await next.boundingBox()).toEqual(place);
      await pressNext(page, i);
    }
    expect(await page.getByRole('button', { name: en.tour.nextPart(titleOf('tour/raft')) }).boundingBox()).toEqual(
      place,
    );
    for (const [i, position] of [...said.entries()].reverse().slice(1, 4)) {
      await page.keyboard.press('ArrowLeft');
      await expectStep(page, position, i);
    }
    await page.keyboard.press('End');
    await page.keyboard.press('Space');
    await expect(page).toHaveURL(/#story=tour&cue=raft$/);
    await expect(page.locator('#narration')).toContainText(captionOf('tour/raft'));
    await page.keyboard.press('Space');
    await chooseFromMenu(page, startingWith(en.tourTitle.title), en.pages.story.contents);
    await expect(page.getByRole('link', { name: en.progress.next.goOn(titleOf('tour/raft')) })).toBeVisible();
  });

  test('it plays to the next step by itself, and Back returns exactly', async ({ page }) => {
    const said = await saidIn('leader-election', 'en');
    await openPage(page, '#story=leader-election&cue=vote');
    await expectStep(page, said[3], 3);
    const before = await descriptionOf(page);
    await page.keyboard.press('Space');
    // The URL changes with the caption, so a reload during the animation doesn't go back a step.
    await expect(playing(page)).toBeVisible();
    expect(await page.evaluate(() => location.hash)).toBe(`#story=leader-election&cue=${said[4].id}`);
    await expectStep(page, said[4], 4);
    const after = await descriptionOf(page);
    await page.keyboard.press('Space');
    await page.keyboard.press('PageUp');
    await expectStep(page, said[4], 4);
    expect(await descriptionOf(page)).toBe(after);
    await page.keyboard.press('ArrowLeft');
    await expectStep(page, said[3], 3);
    await waitForPaint(page);
    expect(await descriptionOf(page)).toBe(before);
    // Pressing Next during an animation finishes it, and a step can be replayed.
    for (let i = 0; i < 3; i++) await pressNext(page, i);
    await expectStep(page, said[5], 5);
    await chooseFromMenu(page, en.tour.more, en.pages.story.again);
    await expect(playing(page)).toBeVisible();
    await expectStep(page, said[5], 5);
  });

  for (const id of ['members', 'where-raft-stands']) {
    test(`a whole chapter by keyboard in Chinese: ${id}`, async ({ page }) => {
      const said = await saidIn(id, 'zh-CN');
      await presetSettings(page, { language: 'zh-CN' });
      await emulateReducedMotion(page);
      await openPage(page, `#story=${id}`);
      for (const [i, position] of said.entries()) {
        await expectStep(page, position, i);
        expect(await layoutFaults(page), position.id).toEqual([]);
        if (i + 1 === said.length) break;
        await pressNext(page, i);
      }
    });
  }

  test('from a diagram of another protocol the sandbox takes over a Raft run, and returns to the diagram', async ({
    page,
  }) => {
    const said = await saidIn('where-raft-stands', 'en');
    await openPage(page, '#story=where-raft-stands');
    await page.keyboard.press('Space');
    await expectStep(page, said[1], 1);
    await expect(page.locator('.drawing').getByRole('img')).toBeVisible();
    await expect(serverLocator(page, 1)).toBeHidden();
    await page.getByRole('button', { name: en.pages.story.takeOver }).click();
    await expect(serverLocator(page, 1)).toHaveAccessibleName(inState('leader'));
    await page.getByRole('link', { name: en.pages.backToStory }).click();
    await expectStep(page, said[1], 1);
    await expect(page.locator('.drawing').getByRole('img')).toBeVisible();
  });

  test('take over, break something, return to the same step, and reload there', async ({ page }) => {
    // Taking over must not move the cluster, even for a reader who left a drawer open.
    await presetSettings(page, { drawers: ['timeline'] });
    const said = await saidIn('leader-election', 'en');
    await openPage(page, '#story=leader-election&cue=requests');
    await expectStep(page, said[2], 2);
    const servers = () =>
      page.locator('[data-server] .hit').evaluateAll((all) => all.map((one) => one.ariaLabel?.split(', ', 3).join()));
    const before = await descriptionOf(page);
    const taken = await servers();
    expect(taken).toContain(describeServer(4, 'candidate', 1).replaceAll(', ', ','));
    const place = await serverLocator(page, 4).boundingBox();
    await page.getByRole('button', { name: en.pages.story.takeOver }).click();
    await expect(page.getByRole('link', { name: en.pages.backToStory })).toBeVisible();
    await expect(page.getByRole('main')).toContainText(frozenTextsOf('leader-election/requests').tryIt);
    await page.locator('.slot').getByRole('button', { name: en.app.close }).click();
    await expect(page.getByRole('region', { name: en.bookmark.told })).toHaveText(said[2].caption);
    // The sandbox's buttons take a little more room, so allow a small shift.
    const now = await serverLocator(page, 4).boundingBox();
    expect(Math.hypot((now?.x ?? 0) - (place?.x ?? 0), (now?.y ?? 0) - (place?.y ?? 0))).toBeLessThan(60);
    await expect(page).toHaveURL(/#run=.*&back=leader-election\.requests$/);
    expect(await servers()).toEqual(taken);
    await page.keyboard.press('4');
    await page.keyboard.press('c');
    await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
    // No branch is saved, because taking over dropped the run's later actions.
    await expect(page.getByText(matching(en.notices.branchKept({ name: ANY_TEXT })))).toBeHidden();
    // This chapter hides the logs, but they appear when the reader sends a write.
    const slots = page.locator('[data-cell]');
    await expect(slots).toHaveCount(0);
    await page.getByRole('button', { name: en.move.write(), exact: true }).click();
    await expect(slots.first()).toBeVisible();
    await page.reload();
    await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
    await page.getByRole('link', { name: en.pages.backToStory }).click();
    await expectStep(page, said[2], 2);
    await waitForPaint(page);
    expect(await descriptionOf(page)).toBe(before);
    await page.reload();
    await expectStep(page, said[2], 2);
    expect(await descriptionOf(page)).toBe(before);
    await pressNext(page, 0);
    await expectStep(page, said[3], 3);
    // Taking over at a different step starts a new undo history.
    await page.getByRole('button', { name: en.pages.story.takeOver }).click();
    await expect(page).toHaveURL(new RegExp(`&back=leader-election\\.${said[3].id}$`));
    await page.keyboard.press('Control+z');
    await expect(serverLocator(page, 4)).not.toHaveAccessibleName(inState('crashed'));
  });

  test('steps are reached by the timeline and the list of chapters, even without motion', async ({ page }) => {
    await emulateReducedMotion(page);
    const said = await saidIn('split-votes', 'en');
    await openPage(page, '#story=split-votes');
    await page.keyboard.press('Space');
    await expectStep(page, said[1], 1);
    const box = await page.getByRole('slider').boundingBox();
    if (box === null) throw new Error('There is no timeline.');
    await page.mouse.click(box.x + box.width - 4, box.y + box.height / 2);
    await expectStep(page, said[said.length - 1], said.length - 1);
    await page.mouse.click(box.x + 4, box.y + box.height / 2);
    await expectStep(page, said[0], 0);
    await chooseFromMenu(page, startingWith(en.chapters['split-votes'].title), en.pages.reference);
    await page.getByRole('link', { name: startingWith(en.chapters.snapshots.title) }).click();
    await expectStep(page, (await saidIn('snapshots', 'en'))[0], 0);
    await page.getByRole('button', { name: zh.languageMetadata.switchTo }).click();
    const [first] = await saidIn('snapshots', 'zh-CN');
    await expectStep(page, first, 0);
    // A large screen is often a projector, but only instructors are offered the lecture.
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect(page.getByRole('link', { name: zh.commands.lecture.label })).toHaveCount(0);
    expect(await layoutFaults(page)).toEqual([]);
    await page.keyboard.press('s');
    await expect(page).toHaveURL(new RegExp(`#lecture=snapshots&cue=${first.id}`));
    await expect(page.locator('.slide__caption')).toContainText(first.caption);
  });

  test('on a projector, the offers at the end keep clear of the timeline', async ({ page }) => {
    await presetSettings(page, { theme: 'projector', language: 'zh-CN' });
    await page.setViewportSize({ width: 1280, height: 720 });
    await openPage(page, '#story=snapshots');
    await page.keyboard.press('End');
    await expect(page.getByRole('button', { name: zh.tour.explore })).toBeVisible();
    const bottom = await page
      .getByRole('button', { name: zh.tour.explore })
      .evaluate((ways) => ways.getBoundingClientRect().bottom);
    const top = await page.getByRole('slider').evaluate((line) => line.getBoundingClientRect().top);
    expect(top - bottom).toBeGreaterThanOrEqual(4);
  });

  test('a chapter offers the basics, a task, and the steps that it skipped', async ({ page }) => {
    await emulateReducedMotion(page);
    const said = await saidIn('reads', 'en');
    await openPage(page, '#story=reads');
    await expect(page.getByRole('link', { name: en.tour.basics(titleOf('tour-3/read')) })).toBeVisible();
    await page.keyboard.press('End');
    await expectStep(page, said[said.length - 1], said.length - 1);
    await page.getByRole('button', { name: en.pages.story.tryIt }).click();
    await expect(page.getByRole('main')).toContainText(en.readsChapter.tryIt);
    // The task takes several actions, so it stays after the first.
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.getByRole('button', { name: en.move.crash(1) }).click();
    await expect(serverLocator(page, 1)).toHaveAccessibleName(inState('crashed'));
    await expect(page.getByRole('main')).toContainText(en.readsChapter.tryIt);
    await emulateReducedMotion(page);
    await page.goBack();
    await chooseFromMenu(page, en.tour.explore, en.tour.skippedSteps);
    await expect(page).toHaveURL(/#story=reads&cue=log-append$/);
    await expect(page.getByRole('slider')).toHaveAttribute('aria-valuemax', '28');
    // Stepping onto the main path doesn't hide the other skipped steps.
    await page.keyboard.press('ArrowRight');
    await expect(page).toHaveURL(/cue=log-done$/);
    await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '3');
  });

  test('Raft’s glossary opens in its own chapters, but not in those of other protocols', async ({ page }) => {
    await openPage(page, '#story=reads&cue=lease');
    await expect(caption(page).getByRole('button', { name: 'lease' })).toBeVisible();
    for (const step of ['two-phase-commit&cue=neither', 'zab&cue=better', 'paxos&cue=promise']) {
      await page.goto('about:blank');
      await openPage(page, `#story=${step}`);
      await expect(caption(page)).not.toBeEmpty();
      await expect(caption(page).getByRole('button', { name: /^(?!S\d)/ })).toHaveCount(0);
    }
  });

  test('a step that shows a table describes no cluster', async ({ page }) => {
    await page.goto('./#story=same-trouble&cue=beside');
    await expect(page.getByRole('table').first()).toBeVisible();
    await expect(page.getByRole('region', { name: en.app.regions.describe })).toHaveCount(0);
  });

  test('a link to a missing chapter or step explains the problem', async ({ page }) => {
    await page.goto('./#story=own&run=AQHQ');
    await expect(page.getByRole('heading')).toHaveText(en.pages.story.cutLink);
    await page.goto('./#story=nobody');
    await expect(page.getByRole('heading')).toHaveText(en.pages.story.noChapter);
    await page.getByRole('link', { name: en.pages.reference }).click();
    for (const { id } of CHAPTERS) await expect(page.locator(`a[href^="#story=${id}"]`).first()).toBeAttached();
    await openPage(page, '#story=split-votes&cue=nonsense');
    await expect(page.getByText(en.pages.story.noSuchStep)).toBeVisible();
    await expectStep(page, (await saidIn('split-votes', 'en'))[0], 0);
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

  test('a whole chapter by taps and swipes', async ({ page, context }) => {
    const said = await saidIn('split-votes', 'en');
    await openPage(page, '#story=split-votes');
    const touch = await context.newCDPSession(page);
    const swipe = async (from: number, to: number) => {
      const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', x: number) =>
        touch.send('Input.dispatchTouchEvent', { type, touchPoints: type === 'touchEnd' ? [] : [{ x, y: 470 }] });
      await send('touchStart', from);
      await send('touchMove', (from + to) / 2);
      await send('touchMove', to);
      await send('touchEnd', to);
    };
    const controls = page.getByRole('group', { name: en.pages.story.controls });
    const next = controls.locator('.controls__next');
    const place = await next.boundingBox();
    for (const [i, position] of said.entries()) {
      await expectStep(page, position, i);
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
      if (!(await isAsking(page))) expect(await next.boundingBox()).toEqual(place);
      if (i + 1 === said.length) break;
      // Only the first steps need to be animated, so speed up the rest.
      if (i === 2) await emulateReducedMotion(page);
      // A tap right after a swipe counts too.
      if (i % 2 === 0) await next.tap();
      else await swipe(320, 60);
      await expectStep(page, said[i + 1], i + 1);
    }
    await swipe(60, 320);
    await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', String(said.length - 1));
    await expectStep(page, said[said.length - 2], said.length - 2);
    for (const button of await controls.getByRole('button').all()) {
      const box = await button.boundingBox();
      expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThanOrEqual(44);
    }
    await page.getByRole('button', { name: en.pages.story.takeOver }).tap();
    await page.getByRole('link', { name: en.pages.backToStory }).tap();
    await expectStep(page, said[said.length - 2], said.length - 2);
    // The warning about a disabled rule leaves room for the link back to the chapter.
    await openPage(page, '#story=earlier-terms&cue=off');
    await page.getByRole('button', { name: en.pages.story.takeOver }).tap();
    await expect(page.locator('.head__off')).toBeVisible();
    await page.getByRole('link', { name: en.pages.backToStory }).tap();
    await expect(page).toHaveURL(/#story=earlier-terms&cue=off$/);
    // The chapter's final task takes over an earlier cluster, which has all its rules on.
    await openPage(page, '#story=earlier-terms&cue=off-broken');
    await page.getByRole('button', { name: en.pages.story.takeOver }).tap();
    await expect(page.getByRole('main')).toContainText(en.earlierTermsChapter.tryIt);
    await expect(serverLocator(page, 1)).toHaveAccessibleName(inState('leader'));
    await expect(page.locator('.head__off')).toBeHidden();
    await page.getByRole('link', { name: en.pages.backToStory }).tap();
    await expect(page).toHaveURL(/&cue=off-broken$/);
  });
});

test('the longest caption of every chapter fits on one screen', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const { id } of CHAPTERS) {
    // Checking English is enough, because the Chinese captions are shorter.
    const said = await saidIn(id, 'en');
    const longest = said.reduce((a, b) => (b.caption.length > a.caption.length ? b : a));
    // A step may show a diagram instead, which has no servers to wait for.
    await goTo(page, `#story=${id}&cue=${longest.id}`);
    await expectStep(page, longest, said.indexOf(longest));
    await waitForPaint(page);
    expect(await layoutFaults(page), `${id}, ${longest.id}`).toEqual([]);
  }
});

test('axe finds nothing in a chapter’s kinds of picture, in any theme', async ({ page }) => {
  await presetSettings(page, { theme: 'light', motion: 'reduce' });
  for (const hash of [
    '#story=leader-election&cue=counted',
    '#story=earlier-terms&cue=off-commit',
    '#story=many-groups&cue=spread',
    '#story=where-raft-stands&cue=paxos-cut',
    '#story=where-raft-stands&cue=raft-stays',
  ]) {
    // The previous page stays visible while the next one loads and could satisfy the assertions, so clear it.
    await page.goto('about:blank');
    await goTo(page, hash);
    await expect(caption(page)).toBeVisible();
    await expect(page.getByRole('heading').first()).toBeVisible();
    await waitForPaint(page);
    expect(await accessibilityViolations(page), hash).toEqual([]);
  }
});

test.describe('on a phone, in Chinese', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

  test('axe finds nothing there, and nothing scrolls sideways', async ({ page }) => {
    await presetSettings(page, { language: 'zh-CN', theme: 'dark', motion: 'reduce' });
    for (const hash of ['#home', '#learn', '#practice', '#reference', '#story=log-replication&cue=commit']) {
      await page.goto('about:blank');
      await page.goto(`./${hash}`);
      await expect(page.getByRole('heading').first()).toBeVisible();
      await waitForPaint(page);
      expect(await accessibilityViolations(page), hash).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
    }
  });
});
