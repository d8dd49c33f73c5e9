/**
 * Speaks captions to screen readers. A caption can't be a live region itself, because Orca leaves out any control in
 * one, and a caption's terms are controls. The announcer copies the text into a hidden live region instead.
 */
import { spokenLinesOf } from './spoken-lines';

/** The shortest time between two announcements, in real milliseconds. */
export const ANNOUNCE_INTERVAL_MS = 1500;
/** A screen reader stops talking when the focus moves, so wait for that, and for the rest of the render. */
const SETTLE_MS = 200;
/** The copy is removed after a while, so that someone reading through the page doesn't find the caption twice. */
const CLEAR_MS = 5000;

/** Returns what's new since the last call. It's called only when the announcer is ready to speak. */
type Source = () => { readonly lines: readonly string[]; readonly language?: string; readonly isVerdict?: boolean };

interface Announcer {
  readonly host: HTMLElement;
  request(source: Source): void;
}

function createAnnouncer(): Announcer {
  const region = document.createElement('p');
  region.setAttribute('aria-live', 'polite');
  const host = document.createElement('div');
  host.style.cssText = 'position:fixed;top:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)';
  // The shadow root hides the copy from the page's own styles and scripts.
  host.attachShadow({ mode: 'closed' }).append(region);
  const waiting = new Set<Source>();
  let isBusy = false;
  let clearing: ReturnType<typeof setTimeout> | undefined;
  const speak = () => {
    const news = [...waiting].map((source) => source()).filter(({ lines }) => lines.length > 0);
    waiting.clear();
    isBusy = news.length > 0;
    if (!isBusy) return;
    // A listener wants to know whether the answer was right before hearing why.
    news.sort((a, b) => Number(b.isVerdict === true) - Number(a.isVerdict === true));
    region.lang = news.find(({ language }) => language)?.language ?? region.ownerDocument.documentElement.lang;
    // When the caption is an event's sentence, stepping to that event gives the same sentence with its time.
    const isRepeated = (line: string, own: readonly string[]) =>
      news.some(({ lines }) => lines !== own && lines.some((other) => other !== line && other.endsWith(line)));
    const unsaid = news.flatMap(({ lines }) => lines.filter((line) => !isRepeated(line, lines)));
    region.replaceChildren([...new Set(unsaid)].reduce(joinSentences));
    clearTimeout(clearing);
    clearing = setTimeout(() => region.replaceChildren(), CLEAR_MS);
    setTimeout(speak, ANNOUNCE_INTERVAL_MS);
  };
  const request = (source: Source) => {
    waiting.add(source);
    if (!isBusy) setTimeout(speak, SETTLE_MS);
    isBusy = true;
  };
  return { host, request };
}

/** A heading or a list item has no period, so it would run into the next line. */
const joinSentences = (text: string, line: string) => `${text}${/[\p{L}\p{N}]$/u.test(text) ? '.' : ''} ${line}`;

const announcers = new WeakMap<Node, Announcer>();

/** A page has one announcer. A figure has its own, in its shadow root, so that it adds nothing to the host page. */
function announcerIn(root: Node): Announcer {
  const parent = 'host' in root ? (root as ShadowRoot) : document.body;
  const announcer = announcers.get(parent) ?? createAnnouncer();
  announcers.set(parent, announcer);
  if (announcer.host.parentNode !== parent) parent.append(announcer.host);
  return announcer;
}

function follow(caption: HTMLElement | null, saysFirst: boolean): (() => void) | undefined {
  if (caption === null) return undefined;
  let isFollowed = true;
  let known = saysFirst ? [] : spokenLinesOf(caption);
  // A caption that loads later starts out empty.
  let skipsNext = !saysFirst && known.length === 0 && caption.querySelector('[aria-busy=true]') !== null;
  const source: Source = () => {
    const shown = isFollowed ? spokenLinesOf(caption) : [];
    const lines = skipsNext ? [] : shown.filter((line) => !known.includes(line));
    skipsNext &&= shown.length === 0;
    known = shown;
    const language = (caption.querySelector<HTMLElement>('[lang]') ?? caption.closest('[lang]'))?.lang;
    return { lines, language, isVerdict: caption.querySelector('[data-verdict]') !== null };
  };
  const request = () => announcerIn(caption.getRootNode()).request(source);
  const observer = new MutationObserver(request);
  observer.observe(caption, {
    childList: true,
    characterData: true,
    attributeFilter: ['data-unspoken'],
    subtree: true,
  });
  // Preact sets a ref before the element is in the page.
  queueMicrotask(() => isFollowed && request());
  return () => {
    isFollowed = false;
    observer.disconnect();
  };
}

/**
 * A `ref` that speaks an element's text when it appears, and after that each paragraph that changes. Text that comes
 * and goes between two announcements is never spoken.
 */
export const announceRef = (caption: HTMLElement | null) => follow(caption, true);

/** Like `announceRef`, but silent until the text changes. Use it for a caption that's one of many things on a page. */
export const announceChangesRef = (caption: HTMLElement | null) => follow(caption, false);

let unspoken: string[] = [];
const takeUnspoken: Source = () => ({ lines: unspoken.splice(0) });

/** Speaks a sentence that isn't on the screen, even if it's the same as the last. It replaces one that's waiting. */
export function announce(sentence: string): void {
  unspoken = [sentence];
  announcerIn(document).request(takeUnspoken);
}
