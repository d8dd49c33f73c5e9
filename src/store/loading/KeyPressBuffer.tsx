import { useLayoutEffect } from 'react';
import { browserAnimationFrames } from '..';

/** The keys to buffer. Tab is buffered too, but only behind another key. */
const RECORDED = /^(?:.|Enter|Escape|Backspace|Arrow\w+|Page\w+|Home|End)$/u;

export const isSearchShortcut = ({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): boolean =>
  key.toLowerCase() === 'k' && (ctrlKey || metaKey) && !altKey && !shiftKey;

/** Render this while a component loads. It records key presses and replays them once the component is ready. */
export function KeyPressBuffer() {
  // Use a layout effect so that no key press is missed when one loading fallback replaces another.
  useLayoutEffect(() => {
    const release = bufferKeyPresses();
    return () => void release();
  }, []);
  return null;
}

const held: KeyboardEvent[] = [];
/** How many components are loading. Keys are replayed once all of them have loaded. */
let loading = 0;
let isReplaying = false;
let replayed: KeyboardEvent | null = null;

/** Starts buffering key presses. Call the returned function once to replay them, plus any typed during the replay. */
export function bufferKeyPresses(): () => Promise<void> {
  loading += 1;
  document.addEventListener('keydown', hold, { capture: true });
  return () => {
    loading -= 1;
    return replay();
  };
}

function hold(event: KeyboardEvent): void {
  if (event === replayed || event.repeat) return;
  // The search shortcut is buffered too, or the query typed after it would run as shortcuts.
  if ((event.ctrlKey || event.metaKey || event.altKey) && !isSearchShortcut(event)) return;
  // Buffer Tab behind earlier keys, so that they reach their field before the focus moves.
  if (!RECORDED.test(event.key) && !(event.key === 'Tab' && held.length > 0)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  held.push(event);
}

async function replay(): Promise<void> {
  if (isReplaying) return;
  isReplaying = true;
  // Waits at least once, even with an empty buffer: a key may arrive before the effects have run.
  while (loading === 0) {
    await afterEffects();
    const next = loading === 0 ? held.shift() : undefined;
    if (next === undefined) break;
    const isWord = isTyped(next);
    pressAgain(next);
    // Letters are replayed in one go: a frame for each would take seconds on a slow device.
    while (isWord && isTyped(held[0])) pressAgain(held.shift() as KeyboardEvent);
  }
  isReplaying = false;
  if (loading === 0) document.removeEventListener('keydown', hold, { capture: true });
}

const TEXT_FIELD = 'textarea, input:not([type=checkbox]):not([type=radio]):not([type=range])';

/** Whether a key only adds a character to the field that has the focus. */
const isTyped = (event?: KeyboardEvent): boolean =>
  event?.key.length === 1 && !isSearchShortcut(event) && document.activeElement?.matches(TEXT_FIELD) === true;

/** Waits for components to take focus and add key listeners. Their effects run on a timer after the next frame. */
async function afterEffects(): Promise<void> {
  const timer = (delay = 0) => new Promise((done) => setTimeout(done, delay));
  await timer();
  // A hidden window gets no animation frames, so fall back to a timeout, as effects do.
  await Promise.race([new Promise(browserAnimationFrames().requestFrame), timer(100)]);
  await timer();
}

/** The elements that each key activates. */
const ACTIVATED_BY_KEY: Readonly<Record<string, string>> = {
  Enter: 'button, summary, a[href]',
  ' ': 'button, summary, [type=checkbox], [type=radio]',
};

/** Synthetic key events have no default action, so this emulates it. */
function pressAgain({ key, code, shiftKey, ctrlKey, metaKey }: KeyboardEvent): void {
  const event = new KeyboardEvent('keydown', {
    key,
    code,
    shiftKey,
    ctrlKey,
    metaKey,
    bubbles: true,
    cancelable: true,
  });
  replayed = event;
  const target = (document.activeElement ?? document.body) as HTMLElement;
  const isField = target.matches('input, textarea');
  if (!target.dispatchEvent(event) || isSearchShortcut(event)) return;
  if (key in ACTIVATED_BY_KEY && target.matches(ACTIVATED_BY_KEY[key])) target.click();
  else if (key === 'Tab') focusBeside(target, event.shiftKey ? -1 : 1);
  else if (key === 'Escape') target.closest('dialog')?.dispatchEvent(new Event('cancel'));
  else if (key === 'Enter' && target.matches('input')) (target as HTMLInputElement).form?.requestSubmit();
  else if (isField) edit(key);
}

/** `execCommand` is the only way to type so that fields notice it and can undo it. */
function edit(key: string): void {
  if (key === 'Backspace') document.execCommand('delete');
  else if (key === 'Enter') document.execCommand('insertLineBreak');
  else if (key.length === 1) document.execCommand('insertText', false, key);
}

function focusBeside(from: Element, step: number): void {
  const all = [...document.querySelectorAll<HTMLElement>('a[href], button, input, select, textarea, [tabindex]')];
  const stops = all.filter((one) => one === from || one.tabIndex >= 0);
  // Disabled or hidden elements do not take the focus.
  for (let i = stops.indexOf(from as HTMLElement) + step; stops[i] && document.activeElement === from; i += step) {
    stops[i].focus();
  }
}
