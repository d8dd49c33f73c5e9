/**
 * Supports figures on reveal.js, Marp, and Slidev slides. Each step after the first is one of the deck's own fragments,
 * which is an empty element in the figure. That way, keys, clickers, swipes, URLs, and the speaker window can all step
 * it.
 */
import type { FigurePlayer } from './figure-player';

const SLIDE = '.reveal .slides section, svg[data-marpit-svg] section, .marpit > section, .slidev-layout';

const REVEALED = '.visible, [data-bespoke-marp-fragment="active"], .slidev-vclick-target:not(.slidev-vclick-hidden)';

/** The slide that contains a figure, or null if the figure isn't on a slide. */
export const slideOf = (host: Element): HTMLElement | null => host.closest(SLIDE);

const fragmentsIn = (host: Element) => [...host.querySelectorAll('[data-raft-fragment]')];

/** Adds a fragment for each step. Slidev counts fragments at compile time, so the markdown-it plugin writes those. */
function addFragments(host: Element, count: number): void {
  const present = fragmentsIn(host);
  for (const fragment of present.slice(count)) fragment.remove();
  for (let i = present.length; i < count; i++) {
    const fragment = host.appendChild(host.ownerDocument.createElement('span'));
    fragment.className = 'fragment';
    fragment.dataset.raftFragment = '';
    fragment.dataset.marpitFragment = '';
  }
}

/**
 * Matches fragments that a deck has registered. Marp only looks for them once, and a page without its script never
 * does.
 */
const KNOWN = '.reveal .fragment, [data-bespoke-marp-fragment], .slidev-vclick-target';

/** Lets the deck step the figure, and calls `onDriven` once it has taken over. Returns a cleanup function. */
export function letDeckDrive(host: Element, player: FigurePlayer, onDriven: () => void): () => void {
  if (host.closest('.slidev-layout') === null) addFragments(host, player.steps.length - 1);
  const follow = () => {
    if (host.querySelector(KNOWN) === null) return;
    onDriven();
    const index = fragmentsIn(host).filter((fragment) => fragment.matches(REVEALED)).length;
    if (index !== player.state().index) player.playStep(Math.min(index, player.steps.length - 1));
  };
  const changes = new MutationObserver(follow);
  changes.observe(host, { subtree: true, attributeFilter: ['class', 'data-bespoke-marp-fragment'] });
  follow();
  return () => changes.disconnect();
}

/** Whether reveal.js prints a page for each fragment, as it does unless it's set to show them all at once. */
export function hasPageForEachStep(host: Element): boolean {
  const fragments = fragmentsIn(host);
  const isAllAtOnce = fragments.every((fragment) => fragment.matches('.visible:not(.current-fragment)'));
  return host.closest('.pdf-page') !== null && !(isAllAtOnce && !slideOf(host)?.querySelector('.current-fragment'));
}

/** Whether `slidev export` is printing the page, which it does with the screen styles. */
export const isExportOfSlidev = (host: Element): boolean =>
  host.closest('.slidev-layout') !== null && /[?&]print=true\b/.test(host.ownerDocument.URL);

/** The minimum height of a picture, in the slide's pixels. A slide with less room overflows. */
const LEAST_ROOM = 160;

/** Divides the height that's left on a slide among its figures. */
function shareRoom(slide: HTMLElement): void {
  const hosts = [...slide.querySelectorAll('*')].filter((host) => host.shadowRoot?.querySelector('.figure__stage'));
  const figures = hosts.flatMap((host) => host.shadowRoot?.querySelector<HTMLElement>('.figure') ?? []);
  if (slide.offsetWidth === 0 || figures.length === 0) return;
  const before = figures[0].style.getPropertyValue('--stage-room');
  const give = (room: number) => {
    for (const figure of figures) figure.style.setProperty('--stage-room', `${room}px`);
  };
  const style = getComputedStyle(slide);
  const scale = slide.getBoundingClientRect().width / slide.offsetWidth;
  // A reveal.js slide is only as tall as its content, so prefer the deck's slide height.
  const whole = Number.parseFloat(style.getPropertyValue('--slide-height')) || slide.clientHeight;
  const height = whole - Number.parseFloat(style.paddingTop) - Number.parseFloat(style.paddingBottom);
  const fits = () => {
    const boxes = [...slide.children, ...hosts]
      .filter((child) => getComputedStyle(child).position !== 'absolute' && child.getClientRects().length > 0)
      .map((child) => child.getBoundingClientRect());
    const used = Math.max(...boxes.map(({ bottom }) => bottom)) - Math.min(...boxes.map(({ top }) => top));
    return used / scale <= height + 0.5;
  };
  // Finds the height by binary search, because columns and flexible boxes make it hard to calculate.
  let room = LEAST_ROOM;
  for (let more = 512; more >= 4; more /= 2) {
    give(room + more);
    if (fits()) room += more;
  }
  give(room);
  // reveal.js centers its slides again on this event.
  if (before !== `${room}px`) slide.ownerDocument.defaultView?.dispatchEvent(new Event('resize'));
}

/** Keeps a slide's figures as large as they can be. Returns a cleanup function. */
export function fillSlide(slide: HTMLElement): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Defer the work, because resizing inside a ResizeObserver's callback is reported as an error on the page.
  const sizes = new ResizeObserver(() => {
    clearTimeout(timer);
    timer = setTimeout(() => shareRoom(slide));
  });
  for (const element of [slide, ...slide.children]) sizes.observe(element);
  return () => {
    sizes.disconnect();
    clearTimeout(timer);
  };
}
