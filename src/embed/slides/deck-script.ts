/**
 * `embed-deck.js`, for slide decks. It forwards the keys of a presenter's remote to the visible embed, even if that
 * doesn't have the focus, and back to the deck when the story ends. It also gives embeds the deck's theme.
 */
import { frameThemeAt } from '../../figure/page-colors';

const PAGES = ['PageDown', 'PageUp'];
const CODES: Readonly<Record<string, number>> = { PageDown: 34, PageUp: 33 };

/**
 * How long to wait for an embed before the deck handles the key, in milliseconds. `heard` applies once the embed has
 * sent a message.
 */
const REPLY_TIMEOUT_MS = { unheard: 400, heard: 3000 };
/** Embeds that have sent a message. */
const connectedEmbeds = new WeakSet<object>();

/** The step that each chapter has reached. reveal.js unloads the frames of distant slides. */
const steps = new WeakMap<HTMLIFrameElement, string>();

/** `embed.html` is in the folder of this script. */
const address = new URL('embed.html', (document.currentScript as HTMLScriptElement).src).href;

const frames = (): HTMLIFrameElement[] =>
  [...document.querySelectorAll<HTMLElement>('iframe, raftarium-embed')]
    .map((element) => element.shadowRoot?.querySelector('iframe') ?? element)
    .filter(
      (frame): frame is HTMLIFrameElement =>
        frame instanceof HTMLIFrameElement && (frame.src || (frame.dataset.src ?? '')).startsWith(address),
    );

/** Sets each frame's `color-scheme`, which the embed follows but which deck themes don't declare. */
function light(): void {
  for (const frame of frames()) {
    if (getComputedStyle(frame).colorScheme === 'normal') frame.style.colorScheme = frameThemeAt(frame);
  }
}
window.addEventListener('load', light);

/** In Safari, a frame only sees the system's color scheme, so it has to be sent the theme. */
const isSafari = navigator.vendor.startsWith('Apple');

function tellTheme(frame: HTMLIFrameElement): void {
  if (!isSafari || /[?#&]theme=/.test(frame.src)) return;
  const theme = frameThemeAt(frame);
  frame.contentWindow?.postMessage({ raftarium: 1, id: 'theme', type: 'setTheme', theme }, '*');
}

/** The visible embed. Decks hide the frames of other slides. */
function shownEmbed(): Window | null {
  const found = frames().find((frame) => {
    const { left, top, width, height } = frame.getBoundingClientRect();
    const above = width > 0 ? document.elementFromPoint(left + width / 2, top + height / 2) : null;
    return above === frame || above?.shadowRoot?.contains(frame);
  });
  return found?.contentWindow ?? null;
}

/** Key presses that are waiting for an embed's reply. The deck handles them if the reply doesn't come in time. */
const waiting = new Map<string, { readonly timer: ReturnType<typeof setTimeout>; readonly key: string }>();
let count = 0;

/** Sends a key to the visible embed. Returns false if there's none. */
function press(key: string): boolean {
  const embed = shownEmbed();
  if (embed === null) return false;
  const id = `key.${++count}`;
  embed.postMessage({ raftarium: 1, id, type: 'press', key }, '*');
  const timer = setTimeout(
    () => turn(key),
    connectedEmbeds.has(embed) ? REPLY_TIMEOUT_MS.heard : REPLY_TIMEOUT_MS.unheard,
  );
  waiting.set(id, { timer, key });
  return true;
}

/** Lets the deck handle the key. */
function turn(key: string): void {
  for (const type of ['keydown', 'keyup']) {
    const event = { key, code: key, keyCode: CODES[key], bubbles: true, cancelable: true };
    (document.body ?? document).dispatchEvent(new KeyboardEvent(type, event));
  }
}

const isTyping = (target: EventTarget | null) =>
  target instanceof HTMLElement && (target.isContentEditable || target.matches('input, textarea, select'));

window.addEventListener(
  'keydown',
  (event) => {
    const { key, isTrusted, target, ctrlKey, metaKey, altKey, shiftKey } = event;
    if (!isTrusted || !PAGES.includes(key) || ctrlKey || metaKey || altKey || shiftKey || isTyping(target)) return;
    if (!press(key)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  },
  true,
);

/** Reads the method and arguments of a message. It may be JSON text, which is how reveal.js sends its commands. */
function methodOf(data: unknown): { readonly method?: unknown; readonly args?: readonly unknown[] } {
  try {
    const read = typeof data === 'string' && data.startsWith('{') ? JSON.parse(data) : data;
    return typeof read === 'object' && read !== null ? read : {};
  } catch {
    return {};
  }
}

window.addEventListener(
  'message',
  (event) => {
    const { data, source } = event;
    const { method, args } = methodOf(data);
    // reveal.js sends `triggerKey` when a key is pressed in the speaker window.
    const key = method === 'triggerKey' ? PAGES.find((name) => CODES[name] === args?.[0]) : undefined;
    if (key !== undefined && press(key)) event.stopImmediatePropagation();
    const frame = frames().find(({ contentWindow }) => contentWindow === source);
    if (frame === undefined || source === null) return;
    connectedEmbeds.add(source);
    if (data?.type === 'cue') steps.set(frame, `cue:${data.id}`);
    if (data?.type === 'ready') {
      light();
      tellTheme(frame);
      const t = steps.get(frame);
      if (t !== undefined) frame.contentWindow?.postMessage({ raftarium: 1, id: 'cue', type: 'seek', t }, '*');
    }
    const asked = data?.type === 'reply' ? waiting.get(data.id) : undefined;
    if (asked !== undefined) {
      clearTimeout(asked.timer);
      waiting.delete(data.id);
      // The embed may reject the command if its `origin` option names another page. The deck then handles the key.
      if (!data.ok) turn(asked.key);
    }
    // To change the slide, an embed sends `next` or `prev` both as an object and as text, so that any deck understands
    // one of them. Act only on the object, and hide both from the deck.
    if (method !== 'next' && method !== 'prev') return;
    event.stopImmediatePropagation();
    if (typeof data !== 'string') turn(method === 'next' ? 'PageDown' : 'PageUp');
  },
  true,
);
