/**
 * Makes a double click or double tap act once. Its first click often puts another control under the pointer, so clicks
 * are tracked for the whole window.
 */

/** iOS doesn't count taps, so a double tap is recognized by its timing and distance. */
const DOUBLE_TAP_MS = 350;
const DOUBLE_TAP_PIXELS = 30;

let isTouch = false;
let latest: { readonly event: MouseEvent; readonly isRepeat: boolean; endsGesture: boolean } | undefined;

function trackClick(event: MouseEvent): void {
  // Clicks from keys, clickers, and scripts have no count.
  if (event.detail === 0) return;
  const before = latest?.event;
  const isRepeat = isTouch
    ? before !== undefined &&
      event.timeStamp - before.timeStamp < DOUBLE_TAP_MS &&
      Math.hypot(event.clientX - before.clientX, event.clientY - before.clientY) < DOUBLE_TAP_PIXELS
    : event.detail > 1;
  if (isRepeat && latest?.endsGesture) {
    event.preventDefault();
    event.stopPropagation();
  }
  latest = { event, isRepeat, endsGesture: false };
}

function trackPointer({ pointerType }: PointerEvent): void {
  isTouch = pointerType !== 'mouse';
}

if (typeof document !== 'undefined') {
  window.addEventListener('pointerdown', trackPointer, true);
  window.addEventListener('click', trackClick, true);
}

const clickBeingHandled = () => (latest?.event.eventPhase ? latest : undefined);

/** If the click that's being handled turns into a double click, drops the second click, wherever it lands. */
export function dropSecondClick(): void {
  const click = clickBeingHandled();
  if (click) click.endsGesture = true;
}

/**
 * Wraps the handler of a control that answers, grades, skips, finishes, or removes. Don't use it for controls that
 * people press quickly on purpose, such as Next and Back.
 */
export const onSingleClick =
  <Args extends unknown[]>(work: (...args: Args) => unknown) =>
  (...args: Args): void => {
    const click = clickBeingHandled();
    if (click?.isRepeat) click.event.preventDefault();
    else {
      dropSecondClick();
      work(...args);
    }
  };
