/**
 * A figure on a slide of reveal.js, Marp or Slidev. Each step after the first is one of the deck's own fragments, an
 * empty element in the figure. So keys, clickers, swipes, addresses and the speaker's window all step it.
 */
import type { FigurePlayer } from './figure-player';

const SLIDE = '.reveal .slides section, svg[data-marpit-svg] section, .marpit > section, .slidev-layout';

const REVEALED = '.visible, [data-bespoke-marp-fragment="active"], .slidev-vclick-target:not(.slidev-vclick-hidden)';

/** Null in an article. */
export const slideOf = (host: Element): HTMLElement | null => host.closest(SLIDE);

const fragmentsIn = (host: Element) => [...host.querySelectorAll('[data-raft-fragment]')];

/** Slidev counts its fragments when it compiles a slide, so there the plugin for markdown-it writes them. */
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

/** Fragments that a deck knows of. Marp looks for them only once, and a page without its script never does. */
const KNOWN = '.reveal .fragment, [data-bespoke-marp-fragment], .slidev-vclick-target';

/** Calls `onDriven` once the deck has taken the steps over. Returns a function that ends it. */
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

/** reveal.js prints a page for each fragment, unless it is told to show them all at once. */
export function hasPageForEachStep(host: Element): boolean {
  const fragments = fragmentsIn(host);
  const isAllAtOnce = fragments.every((fragment) => fragment.matches('.visible:not(.current-fragment)'));
  return host.closest('.pdf-page') !== null && !(isAllAtOnce && !slideOf(host)?.querySelector('.current-fragment'));
}

/** `slidev export` prints the page as it is on a screen. */
export const isExportOfSlidev = (host: Element): boolean =>
  host.closest('.slidev-layout') !== null && /[?&]print=true\b/.test(host.ownerDocument.URL);

/** The least height of a picture, in the slide's pixels. A slide that has less room overflows. */
const LEAST_ROOM = 160;

/** Shares the height that the rest of a slide leaves among its figures. */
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
  // A slide of reveal.js is only as high as its content.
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
  // reveal.js centres its slides again on this event.
  if (before !== `${room}px`) slide.ownerDocument.defaultView?.dispatchEvent(new Event('resize'));
}

/** Keeps the figures of a slide as large as they can be. Returns a function that ends it. */
export function fillSlide(slide: HTMLElement): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  // A size that changes inside the callback of a ResizeObserver is reported as an error of the page.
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
