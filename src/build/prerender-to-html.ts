/** Renders a page with the same React components that readers get, and simplifies the result. */
import { act, createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { startEmbed } from '../embed/frame/start-embed';
import type { Size } from '../picture/primitives/geometry';
import { TimelinePainter } from '../picture/timeline/timeline-painter';
import { App, preloadApp } from '../site';
import { layoutClassNames, pageLayoutFor } from '../views/layout/window-layout';

/** A page that has not changed for this long is ready. */
const SETTLE_MS = 10;

// Within `act`, React shows what has loaded at once. Otherwise it keeps each fallback for 300 ms.
Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

// happy-dom can't paint on a canvas, and a prerendered page leaves its canvases out anyway.
for (const name of ['clear', 'paint', 'paintOverview'] as const) TimelinePainter.prototype[name] = () => undefined;

/** happy-dom has no layout, so every element reports the size of the stage. */
function setSizes({ width, height }: Size): void {
  const sizes = { clientWidth: width, clientHeight: height };
  for (const [name, value] of Object.entries(sizes)) {
    Object.defineProperty(HTMLElement.prototype, name, { configurable: true, get: () => value });
  }
}

const frames = new Set<number>();

/** Installs animation frames with a timestamp of 0, so that nothing moves but pending seeks complete. */
function runFrames(): void {
  globalThis.requestAnimationFrame = (draw) => {
    const id = Number(setTimeout(draw, 0, 0));
    frames.add(id);
    return id;
  };
  globalThis.cancelAnimationFrame = clearTimeout;
}

/** Cancels pending frames, or the clusters of unmounted pages would keep running and change the URL. */
function endFrames(): void {
  for (const id of frames) clearTimeout(id);
  frames.clear();
}

/** Sets the URL and blocks later changes, or the page would react to its own `replaceState`. */
function setAddress(address: string): void {
  History.prototype.replaceState.call(window.history, null, '', address);
  window.history.replaceState = () => undefined;
}

function emptyRoot(): HTMLElement {
  const root = document.createElement('div');
  document.body.replaceChildren(root);
  return root;
}

/** Waits until an element stops changing, and returns a simplified copy of it. */
async function settled(root: HTMLElement): Promise<HTMLElement> {
  for (let before = ''; ;) {
    await act(() => new Promise((done) => setTimeout(done, SETTLE_MS)));
    const now = root.innerHTML;
    if (now === before && root.textContent !== '' && root.querySelector('[aria-busy=true]') === null) break;
    before = now;
  }
  endFrames();
  const failure = root.querySelector('.failure__message');
  if (failure) throw new Error(`Prerendering ${location.href} failed: ${failure.textContent}`);
  const drawn = root.cloneNode(true) as HTMLElement;
  simplify(drawn);
  return drawn;
}

const written = (drawn: HTMLElement): string =>
  drawn.innerHTML.replace(/\d+\.\d{2,}/g, (number) => String(Math.round(Number(number) * 10) / 10));

/** Prerenders the page for a URL hash. */
export async function prerenderPageHtml(hash: string, language: string, stage: Size): Promise<string> {
  setSizes(stage);
  runFrames();
  document.head.innerHTML = `<meta name="language" content="${language}" />`;
  setAddress(hash);
  const root = emptyRoot();
  const page = createRoot(root);
  await act(async () => page.render(createElement(App, await preloadApp())));
  const drawn = await settled(root);
  await act(async () => page.unmount());
  return written(drawn);
}

/**
 * Prerenders an embed with a new cluster. Its policy forbids inline styles, so they're moved to `data-style`.
 *
 * @param options the embed's query string
 */
export async function prerenderEmbedHtml(options: string, stage: Size): Promise<string> {
  setSizes(stage);
  runFrames();
  setAddress(`embed.html?${options}`);
  const root = emptyRoot();
  await act(() => startEmbed(root));
  const drawn = await settled(root);
  for (const element of drawn.querySelectorAll('[style]')) {
    element.setAttribute('data-style', element.getAttribute('style') ?? '');
    element.removeAttribute('style');
  }
  return written(drawn);
}

/** Matches the elements that are invisible, need a script, or are below the first screen. */
const REMOVED_SELECTORS = [
  '.unseen, .skip, .newer, .probe, canvas, .stage-elsewhere, .hit, .arcs, g:empty, [display=none], [visibility=hidden]',
  '.client, .question__more, .embed__logs > *, .embed__track *',
  'details:not([open]) > :not(summary), .summary__body ~ *',
  // Narrow frames have no room for the menus or the link's text, and the URL appears only in print.
  '.embed__menus, .embed__open-text, .embed__address',
].join();
const UNUSED_ATTRIBUTES = [
  'id',
  'role',
  'tabindex',
  'title',
  'target',
  'rel',
  'aria-label',
  'aria-hidden',
  'aria-live',
  'aria-haspopup',
  'aria-expanded',
  'aria-valuemin',
  'aria-valuemax',
  'aria-valuenow',
  'aria-valuetext',
  'data-tip',
  'data-cover',
  'data-server',
  'type',
];

function simplify(drawn: HTMLElement): void {
  for (const element of drawn.querySelectorAll(REMOVED_SELECTORS)) element.remove();
  // Skip clip paths, because shapes refer to them by ID.
  for (const element of drawn.querySelectorAll(':not(clipPath)')) {
    for (const name of UNUSED_ATTRIBUTES) element.removeAttribute(name);
  }
  // The window may be larger or smaller than the one that this was drawn for.
  for (const stage of drawn.querySelectorAll('.stage-svg, .stage-words')) {
    stage.setAttribute('width', '100%');
    stage.setAttribute('height', '100%');
  }
  for (const page of drawn.querySelectorAll('[class*="--tight"]')) {
    const name = /(\w+)--tight/.exec(page.className)?.[1] ?? '';
    // Removes the layout classes, which `show-prerendered.ts` sets for the real window. Other classes stay.
    const { innerWidth, innerHeight } = window;
    page.classList.remove(...layoutClassNames(pageLayoutFor(innerWidth, innerHeight), name).split(' '));
    page.setAttribute('data-page', name);
  }
}
