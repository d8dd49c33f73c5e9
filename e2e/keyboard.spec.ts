import type { Page } from '@playwright/test';
import { runnerImport } from 'vite';
import { ANY, en, facts, inState, matching, serverLabel, startingWith, turnOf } from '../src/testing/wording';
import { chunkNamed, delayRequests } from './chunks.ts';
import {
  expect,
  linkTo,
  openPage,
  pageState,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  test,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline'] });

// These modules must load through Vite, because it discovers the available languages.
const load = <Module>(path: string) => runnerImport<Module>(path, { configFile: false }).then(({ module }) => module);

/** Role and name of the focused element, or null. */
function focused(page: Page): Promise<string | null> {
  return page.evaluate(() => {
    const element = document.activeElement;
    if (element === null || element === document.body) return null;
    const label = element.getAttribute('aria-label') ?? element.textContent?.trim() ?? '';
    return `${element.getAttribute('role') ?? element.tagName.toLowerCase()} ${label}`;
  });
}

test('a cluster is played, stepped, changed and searched by keyboard', async ({ page }) => {
  await openPage(page, '#seed=3&servers=5');
  const pause = page.getByRole('button', { name: en.app.transport.pause, exact: true });
  await expect(
    page.getByRole('group', { name: en.app.transport.label }).getByRole('button', { name: en.app.transport.pause }),
  ).toBeVisible();
  await page.keyboard.press('Space');
  await expect(
    page.getByRole('group', { name: en.app.transport.label }).getByRole('button', { name: en.app.transport.play }),
  ).toBeVisible();
  await expect(page.getByRole('group', { name: en.app.transport.label }).and(pause)).toHaveCount(0);

  await page.keyboard.press('Shift+ArrowRight');
  await page.keyboard.press('Shift+ArrowRight');
  const states = [await settled(page)];
  for (let i = 0; i < 4; i++) {
    await page.keyboard.press('ArrowRight');
    states.push(await settled(page));
  }
  expect(new Set(states).size).toBe(5);
  for (let i = 3; i >= 0; i--) {
    await page.keyboard.press('ArrowLeft');
    expect(await settled(page)).toBe(states[i]);
  }

  await page.keyboard.press('3');
  await expect(serverLocator(page, 3)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('c');
  await expect(serverLocator(page, 3)).toHaveAccessibleName(serverLabel(3, 'crashed'));
  await page.keyboard.press('c');
  await expect(serverLocator(page, 3)).toHaveAccessibleName(serverLabel(3, 'follower'));
  await page.keyboard.press('w');
  await page.keyboard.press('Shift+W');
  await expect(page.getByRole('region', { name: en.app.regions.client }).getByRole('listitem').last()).toContainText(
    matching(en.client.to(ANY)),
  );
});

async function settled(page: Page): Promise<string> {
  await waitForPaint(page);
  return pageState(page);
}

test('menus, command list and dialogs open by key, close with Esc and restore the focus', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  const menu = page.getByRole('button', { name: en.app.header.menu });
  await menu.focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  expect(await focused(page)).toMatch(startingWith(`menuitem ${en.commands.settings.label}`));
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(menu).toBeFocused();

  await serverLocator(page, 2).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await expect(
    page.locator('.selection-card').getByRole('button', { name: en.commands.crash.states![0] }),
  ).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(serverLabel(2, 'crashed'));
  await expect(serverLocator(page, 2)).toBeFocused();

  // Keys typed while the palette is loading must go to the palette. Otherwise “s” would start the lecture.
  const bring = await delayRequests(page, /\/SearchDialog-[^/]*js$/);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('settings');
  bring();
  const search = page.getByRole('combobox', { name: en.search.field });
  await expect(search).toHaveValue('settings');
  await search.fill('');
  await search.press('ArrowDown');
  await page.keyboard.type(en.commands.legend.label);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: en.panels.panels.legend })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(serverLocator(page, 2)).toBeFocused();

  await page.keyboard.press('?');
  const help = page.getByRole('dialog', { name: en.panels.panels.help });
  await expect(help).toBeVisible();
  const shown = await help.locator('dt').count();
  const { LECTURE_COMMANDS: LECTURE_ENTRIES } = await load<typeof import('../src/store/commands/lecture-commands')>(
    './src/store/commands/lecture-commands.ts',
  );
  const { uiCommandById: entry, UI_COMMAND_REGISTRY: REGISTRY } = await load<
    typeof import('../src/store/commands/registry')
  >('./src/store/commands/registry.ts');
  expect(shown).toBe(REGISTRY.filter(({ keys }) => keys.length > 0).length + LECTURE_ENTRIES.length);
  expect(entry('help').keys).toContain('?');
  await page.keyboard.press('Escape');
  await expect(help).toBeHidden();
  await expect(serverLocator(page, 2)).toBeFocused();

  await page.keyboard.press('p');
  const sheet = page.getByRole('dialog', { name: en.panels.panels.partition });
  await expect(sheet.getByRole('heading', { level: 2 })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(sheet).toBeHidden();
  await expect(serverLocator(page, 2)).toBeFocused();

  // The menu closes at the moment in which the panel opens.
  await menu.press('Enter');
  await page.getByRole('menuitem', { name: startingWith(en.commands.settings.label) }).press('Enter');
  await expect(page.getByRole('heading', { name: en.panels.panels.settings, exact: true })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(menu).toBeFocused();
});

test('a second click on its button closes a menu, also a long one', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 600 });
  await openPage(page, linkTo(quietRun(), 400));
  const button = page.getByRole('button', { name: en.app.header.menu });
  for (const isOpen of [true, false, true]) {
    await button.click();
    await expect(button).toHaveAttribute('aria-expanded', String(isOpen));
    await expect(page.getByRole('menu')).toHaveCount(isOpen ? 1 : 0);
  }
});

test('a menu has the focus as soon as it opens', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  const first = page.evaluate(
    () =>
      new Promise<string | null>((resolve) => {
        new MutationObserver(() => {
          if (document.querySelector('[role="menu"]')) resolve(document.activeElement?.getAttribute('role') ?? null);
        }).observe(document.body, { childList: true, subtree: true });
      }),
  );
  await page.getByRole('button', { name: en.app.few.more, exact: true }).focus();
  await page.keyboard.press('Enter');
  expect(await first).toBe('menuitem');
});

test('without a selection, keys act on the focused server, or on the leader', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  const leader = await serverIdOf(serversInState(page, 'leader'));
  const other = (leader % 5) + 1;
  await serverLocator(page, other).focus();
  await page.keyboard.press('c');
  await expect(serverLocator(page, other)).toHaveAccessibleName(inState('crashed'));
  await serverLocator(page, other).blur();
  await page.keyboard.press('c');
  await expect(serverLocator(page, leader)).toHaveAccessibleName(inState('crashed'));
});

test('the sentence explains a mark on hover and on focus', async ({ page }) => {
  await openPage(page, '#scenario=split-vote&t=145');
  const sign = page.locator('.sandbox__words');
  await serverLocator(page, 2).focus();
  await expect(sign).toContainText(en.mark.server(facts({ id: 2, state: 'candidate' })));
  await serverLocator(page, 3).hover();
  await expect(sign).toContainText(en.mark.server(facts({ id: 3, state: 'follower' })));
  await page.mouse.move(5, 300);
  await expect(sign).not.toContainText(en.mark.server(facts({ id: 3, state: 'follower' })));

  const moment = page.getByRole('toolbar', { name: en.tables.timeline.moments }).getByRole('button').first();
  await moment.hover();
  const name = await moment.getAttribute('aria-label');
  await expect(page.locator('.timeline-tip')).toHaveText(name ?? 'a name');
});

test('after a click, Space plays and does not click again', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  const playback = page.getByRole('group', { name: en.app.transport.label });
  await serverLocator(page, 2).click();
  await page.keyboard.press('Space');
  await expect(playback.getByRole('button', { name: en.app.transport.pause })).toBeVisible();
  await expect(page.getByRole('menu')).toBeHidden();
  await page.locator('.selection-card').getByRole('button', { name: en.commands.crash.states![0] }).click();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(serverLabel(2, 'crashed'));
  await page.keyboard.press('Space');
  await expect(playback.getByRole('button', { name: en.app.transport.play })).toBeVisible();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(serverLabel(2, 'crashed'));
  // If the focus was moved without a click, Space activates the focused element instead.
  await serverLocator(page, 3).focus();
  await page.keyboard.press('Space');
  await expect(serverLocator(page, 3)).toHaveAttribute('aria-pressed', 'true');
  await expect(playback.getByRole('button', { name: en.app.transport.play })).toBeVisible();
});

interface FocusStop {
  readonly name: string;
  /** The part of the page that contains the element. */
  readonly region: string;
  /** Whether the focus is visible, meaning that the element or its surroundings look different without it. */
  readonly seen: boolean;
  /** What covers the element, or a note that it's offscreen. Null if it's visible. */
  readonly cover: string | null;
}

test('the tab key goes through the whole page in order, always in sight, and is nowhere trapped', async ({ page }) => {
  await openPage(page, linkTo(quietRun(3, 5, 100), 1500));
  await waitForPaint(page);
  const stops: FocusStop[] = [];
  for (let i = 0; i < 120; i++) {
    await page.keyboard.press('Tab');
    const stop = await page.evaluate(lookAtFocus);
    if (stop === null || (stops.length > 0 && stop.name === stops[0].name)) break;
    stops.push(stop);
  }
  expect(stops.length).toBeGreaterThan(30);
  expect(stops.length).toBeLessThan(110);
  expect(stops.filter(({ seen }) => !seen).map(({ name }) => name)).toEqual([]);
  expect(stops.filter(({ cover }) => cover !== null).map(({ name, cover }) => `${name}: ${cover}`)).toEqual([]);
  const regions = stops.map(({ region }) => region).filter((region, i, all) => region !== all[i - 1]);
  expect(regions).toEqual(['BANNER', en.app.regions.stage, en.app.regions.why, '', en.app.regions.time]);

  for (let i = 0; i < 12; i++) await page.keyboard.press('Shift+Tab');
  expect(await focused(page)).not.toBeNull();
});

/** Runs in the page. */
function lookAtFocus(): FocusStop | null {
  const element = document.activeElement as HTMLElement | SVGElement | null;
  if (element === null || element === document.body) return null;
  const whole = element.closest('[data-server], [data-message]') ?? element;
  const around = [element.parentElement, element, ...whole.querySelectorAll('*')].slice(0, 60);
  const look = () =>
    around.map((one) => {
      if (one === null) return '';
      const { outline, boxShadow, backgroundColor, borderColor, opacity, visibility, display, stroke } =
        getComputedStyle(one);
      return [outline, boxShadow, backgroundColor, borderColor, opacity, visibility, display, stroke].join();
    });
  const withFocus = look().join('|');
  const box = element.getBoundingClientRect();
  const over = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
  const body = element.closest('label, [data-server], [data-message]') ?? element;
  const isOfIt = body.contains(over) || over?.contains(body);
  element.blur();
  const without = look().join('|');
  element.focus({ focusVisible: true } as FocusOptions);
  const area = element.closest('section[aria-label], header.head');
  const label = element.getAttribute('aria-label') ?? element.getAttribute('name') ?? element.textContent?.trim();
  return {
    name: `${element.tagName} ${label} ${element.getAttribute('value') ?? ''}`,
    region: area === null ? '' : (area.getAttribute('aria-label') ?? 'BANNER'),
    seen: withFocus !== without,
    cover: over === null ? 'out of sight' : isOfIt ? null : over.outerHTML.slice(0, 200),
  };
}

test('keys typed while the search loads are for the search, also where frames come late', async ({ page }) => {
  await page.addInitScript(() => {
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (callback) => request((now) => setTimeout(() => callback(now), 30));
  });
  await page.goto('./');
  await expect(serverLocator(page, 1)).toBeVisible();
  const bring = await delayRequests(page, /\/SearchDialog-[^/]*js$/);
  await page.getByRole('button', { name: en.pages.search }).click();
  // If the page handled these keys, “s” would start the lecture.
  await page.keyboard.type('split vott');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('e');
  bring();
  await expect(page.getByRole('combobox', { name: en.search.field })).toHaveValue('split vote');
  expect(new URL(page.url()).hash).toBe('');
});

test('a key pressed while a chapter gives way to its lecture is for the lecture', async ({ page }) => {
  await page.goto('./#story=leader-election');
  await expect(page.locator('.tour__sentence')).toBeVisible();
  await page.evaluate(() => {
    const press = () => document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
    addEventListener('hashchange', press, { once: true });
    location.hash = '#lecture=leader-election&cue=timers';
  });
  await expect(page).toHaveURL(/#lecture=leader-election&cue=timeout/);
});

test('a search that begins while the sandbox loads gets its words, and the cluster none', async ({ page }) => {
  await page.goto('./#practice');
  const bring = await delayRequests(page, chunkNamed('SandboxPage'));
  await page.getByRole('link', { name: startingWith(en.pages.play) }).press('Enter');
  await expect(page.getByText(en.app.missing.loading)).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('why two leaders');
  bring();
  await expect(page.getByRole('combobox', { name: en.search.field })).toHaveValue('why two leaders');
  await expect(serverLocator(page, 6)).toHaveCount(0);
});

test('whoever reads by Enter stops at a turn, and Tab reaches its first answer', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '#story=tour&cue=lacks');
  await page.keyboard.press('ArrowLeft');
  await page.locator('.controls__next').press('Enter');
  await expect(page.getByRole('group', { name: en.stepQuestion.question, exact: true })).toBeFocused();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: turnOf('tour/lacks').wrong, exact: true })).toBeFocused();
  await expect(page).toHaveURL(/cue=lacks$/);
});
