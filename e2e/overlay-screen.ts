/** Opens and checks overlays in Firefox or WebKit. The page is in a frame, which can be as narrow as a phone. */
import { writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { expect, test } from '@playwright/test';
import { en } from '../src/testing/wording';
import type { BrowserTab } from './browser-engines.ts';
import { overlayFaults } from './overlay-faults.ts';

const OVERLAY = 'dialog[open], [role=dialog], [role=menu]';
const CONTROL = 'button:enabled, a, label, [role=button], [role=option] .search__title';
const CONTENT = 'button, a, input, select, textarea, img';
const LOADING = '[data-prerendered], main[aria-busy=true], .awaited';

/** Declarations for the code that runs in the outer page. Overlays open on top of each other, so the last is on top. */
const PRELUDE = `
  const view = frames[0], page = view.document;
  const all = (selector, root = page) =>
    [...(root?.querySelectorAll(selector) ?? [])].filter((one) => one.checkVisibility());
  const overlay = all('${OVERLAY}').at(-1);
  const labelOf = (one) => page.getElementById(one.getAttribute('aria-labelledby')) ?? one;
  const nameOf = (one) => (one.ariaLabel ?? labelOf(one).textContent).trim();
  const click = (one) => {
    one?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    one?.dispatchEvent(new view.MouseEvent('click', { bubbles: true, cancelable: true }));
    return Boolean(one);
  };
  const press = (one, init) =>
    one?.dispatchEvent(new view.KeyboardEvent('keydown', { bubbles: true, cancelable: true, ...init })) === false;`;

const json = JSON.stringify;

export type Screen = ReturnType<typeof createScreen>;

/** @param stored what localStorage holds, as JSON, whenever a page opens */
export function createScreen(
  tab: BrowserTab,
  baseURL: string,
  size: { width: number; height: number },
  stored: object,
) {
  let current = '';
  /** The names of the overlays that have a screenshot. */
  const seen = new Set<string>();
  /** The names of the buttons that `crawl` has pressed. */
  const crawled = new Set<string>();

  function run<Result>(expression: string): Promise<Result> {
    return tab.evaluate(`(() => { ${PRELUDE} return ${expression} })()`) as Promise<Result>;
  }

  function until(expression: string, message: string): Promise<void> {
    // The longest wait is for a code exercise's tests.
    const options = { message: `${current}: ${message}`, intervals: [20, 50, 100], timeout: 90_000 };
    return expect.poll(() => run(expression), options).toBeTruthy();
  }

  /** Waits for lazy parts, until the number of elements that match the selector stops changing. */
  async function settle(selector: string, root = 'page'): Promise<void> {
    let before = -1;
    const isSteady = async () => {
      const last = before;
      before = await run<number>(`page.querySelector('${LOADING}') ? -1 : all('${selector}', ${root}).length`);
      return before >= 0 && before === last;
    };
    await expect.poll(isSteady, { message: `${current} settles`, intervals: [150] }).toBe(true);
  }

  /**
   * Loads a page afresh, and waits for something that it shows.
   *
   * @param texts more entries for localStorage, which are stored as they are
   */
  async function open(
    address: string,
    selector = '[data-server="1"]',
    texts: Record<string, string> = {},
  ): Promise<void> {
    if (current === '') await tab.goto(`${baseURL}licences.txt`);
    current = address.slice(0, 40);
    const { width, height } = size;
    await tab.evaluate(`(() => {
      document.body.replaceChildren();
      for (const storage of [localStorage, sessionStorage]) storage.clear();
      for (const [key, value] of ${json(Object.entries(stored))}) localStorage.setItem(key, JSON.stringify(value));
      Object.assign(localStorage, ${json(texts)});
      const frame = Object.assign(document.createElement('iframe'), { src: ${json(baseURL + address)} });
      frame.style.cssText = 'position: fixed; top: 0; left: 0; border: 0; width: ${width}px; height: ${height}px';
      document.body.append(frame);
      frame.focus();
    })()`);
    await waitFor(selector);
    await settle('[aria-haspopup]');
  }

  function waitFor(selector: string): Promise<void> {
    return until(`page.querySelector(${json(selector)}) !== null`, `shows ${selector}`);
  }

  /** Clicks the controls with these names in turn. While a dialog or a menu is open, they have to be in it. */
  async function click(...names: string[]): Promise<void> {
    const root = `all('dialog[open], [role=menu]').at(-1) ?? page`;
    for (const name of names) {
      const isNamed = `(one) => [one, one.querySelector('span') ?? one].map(nameOf).includes(${json(name)})`;
      await until(`click(all('${CONTROL}', ${root}).find(${isNamed}))`, `has a control named “${name}”`);
    }
  }

  /** Presses a key as soon as the page handles it. */
  function press(key: string, { on = 'body', ...modifiers }: KeyboardEventInit & { on?: string } = {}): Promise<void> {
    return until(`press(page.querySelector(${json(on)}), ${json({ key, ...modifiers })})`, `handles ${key}`);
  }

  function rightClick(selector: string): Promise<void> {
    const event = `new view.MouseEvent('contextmenu', { bubbles: true, cancelable: true })`;
    return until(`page.querySelector(${json(selector)})?.dispatchEvent(${event}) === false`, 'handles a right-click');
  }

  /** Replaces the text in the overlay's text area. */
  function fill(text: string): Promise<void> {
    const type = `(field) => {
      // React ignores a value that's assigned directly.
      Object.getOwnPropertyDescriptor(view.HTMLTextAreaElement.prototype, 'value').set.call(field, ${json(text)});
      return field.dispatchEvent(new view.Event('input', { bubbles: true }));
    }`;
    return until(`all('textarea', overlay).some(${type})`, 'has a text area');
  }

  /** Checks the dialog or sheet with this title, with all of its sections unfolded. */
  async function checkDialog(title: string, variant = ''): Promise<void> {
    await until(`overlay && nameOf(overlay) === ${json(title)}`, `shows “${title}”`);
    await until(`!overlay.querySelector('.panel-body:empty, [role=listbox]:empty')`, `fills “${title}”`);
    await settle(CONTENT, 'overlay');
    await measure(`${title} ${variant}`.trim());
    if (await run(`all('details:not([open]) > summary', overlay).map(click).length`)) {
      await settle(CONTENT, 'overlay');
      await measure(`${title} ${variant} unfolded`);
    }
  }

  /** Checks the open menu and its submenus. */
  async function checkMenu(): Promise<void> {
    await until(`overlay?.role === 'menu'`, 'shows a menu');
    const name = await run<string>('nameOf(overlay)');
    await measure(name);
    for (const submenu of await run<string[]>(`all('[aria-haspopup]', overlay).map(nameOf)`)) {
      await click(submenu);
      await until(`all('.menu__back').length`, `shows “${submenu}”`);
      await measure(`${name} > ${submenu}`);
      await run(`click(all('.menu__back')[0])`);
    }
  }

  /** Closes the overlay on top. */
  async function close(): Promise<void> {
    const button = `all('button', overlay).find((one) => nameOf(one) === ${json(en.app.close)})`;
    const count = await run<number>(`all('${OVERLAY}').length`);
    await run(`click(${button}) || press(overlay, { key: 'Escape' })`);
    await until(`all('${OVERLAY}').length < ${count}`, 'closes its overlay');
  }

  /** Opens, checks, and closes whatever each button with `aria-haspopup` opens. */
  async function crawl(): Promise<void> {
    const buttons = `all('[aria-haspopup]:not(:disabled, [aria-disabled=true])')`;
    const found = await run<string[][]>(`(view.buttons = ${buttons}).map((one) => [one.ariaHasPopup, nameOf(one)])`);
    for (const [i, [kind, name]] of found.entries()) {
      // A menu's items depend on the page, but Search and the glossary are the same everywhere, and slow to load.
      if (kind !== 'menu' && crawled.has(name)) continue;
      crawled.add(name);
      if (!(await run(`view.buttons[${i}].isConnected && click(view.buttons[${i}])`))) continue;
      await until('Boolean(overlay)', `“${name}” opens something`);
      if (kind === 'menu') await checkMenu();
      else await checkDialog(await run('nameOf(overlay)'));
      await close();
    }
  }

  async function measure(name: string): Promise<void> {
    const look = () => run<string[]>(`(${overlayFaults})(overlay)`);
    let faults = await look();
    // An image may still be on its way. Counting tries instead of seconds keeps a busy machine from failing the test.
    for (let tries = 0; faults.length > 0 && tries < 5; tries++) faults = await setTimeout(500).then(look);
    expect.soft(faults, `${current}: “${name}”`).toEqual([]);
    // Screenshots are slow, so an overlay that's on many pages gets another only if it fails.
    if (seen.has(name) && faults.length === 0) return;
    seen.add(name);
    const file = `${current} ${name}`.replace(/\W+/g, '_').slice(0, 100);
    writeFileSync(test.info().outputPath(`${file}.png`), await tab.screenshot());
  }

  return { size, open, waitFor, click, press, rightClick, fill, checkDialog, checkMenu, close, crawl };
}
