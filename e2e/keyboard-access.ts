/** What can be reached by keyboard and touch. */
import type { Page } from '@playwright/test';

interface FocusStop {
  readonly name: string;
  /** Whether the element is completely covered or off screen. */
  readonly hidden: boolean;
}

/** Runs in the page. */
export function describeFocus(): FocusStop | null {
  const element = document.activeElement;
  if (element === null || element === document.body) return null;
  const whole = element.closest('label, [data-server], [data-message]') ?? element;
  const label = element.closest('label') ?? document.querySelector(`label[for="${element.id || '-'}"]`);
  const parts = [whole, label].filter((one) => one !== null);
  const isSeen = parts.some((part) => {
    const { left, top, width, height } = part.getBoundingClientRect();
    const points = [0.5, 0.1, 0.9].flatMap((x) => [0.5, 0.1, 0.9].map((y) => [left + x * width, top + y * height]));
    return points.some(([x, y]) => {
      const over = document.elementFromPoint(x, y);
      return over !== null && (part.contains(over) || over.contains(part));
    });
  });
  const name = element.getAttribute('aria-label') ?? element.textContent?.trim().slice(0, 40);
  const place = element.getBoundingClientRect();
  return { name: `${element.tagName} ${name} ${Math.round(place.x)} ${element.id}`, hidden: !isSeen };
}

/** The most tab stops that a page may have, and how many Tab presses are sent at once. */
const STOPS_MAX = 200;
const AT_ONCE = 20;

/** The elements reached with Tab, until the focus leaves the page or repeats. */
export async function walkTabOrder(page: Page): Promise<FocusStop[]> {
  await page.evaluate(`globalThis.lookAtFocus = ${describeFocus};
    globalThis.stops = [];
    globalThis.noteStop ??= addEventListener('keyup', () => stops.push(lookAtFocus()), true) ?? true;
    // Starts from the top.
    document.body.tabIndex = -1;
    document.body.focus({ preventScroll: true });
    document.body.removeAttribute('tabindex');`);
  const session = await page.context().newCDPSession(page);
  const key = { key: 'Tab', code: 'Tab', windowsVirtualKeyCode: 9 };
  try {
    for (let sent = 0; sent < STOPS_MAX; sent += AT_ONCE) {
      // Waiting for each key would take most of the time.
      const keys = Array.from({ length: AT_ONCE }, () => [
        session.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', ...key }),
        session.send('Input.dispatchKeyEvent', { type: 'keyUp', ...key }),
      ]);
      await Promise.all(keys.flat());
      // Key presses inside an iframe aren't recorded, but the iframe itself counts as a stop.
      const stops = await page.evaluate<(FocusStop | null)[]>(
        'document.activeElement?.tagName === "IFRAME" ? [...stops, lookAtFocus()] : stops',
      );
      const end = stops.findIndex((stop, i) => stop === null || (i > 3 && stop.name === stops[0]?.name));
      if (end >= 0) return stops.slice(0, end).filter((stop) => stop !== null);
    }
  } finally {
    await session.detach();
  }
  throw new Error('the tab key does not leave');
}

/**
 * Targets smaller than 24 × 24 pixels whose 24-pixel circle touches another target. Excludes links in text, duplicates
 * of other controls, the bars in the client history, whose length shows a duration, and the slider's ticks, whose
 * position shows a time. Runs in the page.
 */
export function smallTouchTargets(): string[] {
  const LEAST = 24;
  const all = [...document.querySelectorAll('a[href], button, input, select, textarea, summary, [role="button"]')]
    .map((element) => ({ element, target: element.closest('label') ?? element }))
    .filter(({ element, target }) => {
      const { width, height } = target.getBoundingClientRect();
      return (
        width > 1 &&
        height > 1 &&
        element.closest('[inert], [aria-hidden="true"], .unseen, .skip, .history__bar, .is-compact .timeline-mark') ===
          null &&
        element.checkVisibility()
      );
    })
    .map(({ element, target }) => {
      const label = element.id === '' ? null : document.querySelector(`label[for="${element.id}"]`);
      const box = target.getBoundingClientRect();
      const named = label?.getBoundingClientRect() ?? box;
      const least = (one: DOMRect) => Math.min(one.width, one.height);
      return { element, box: least(named) > least(box) ? named : box };
    });
  const isSmall = ({ box }: { box: DOMRect }) => box.width < LEAST - 0.5 || box.height < LEAST - 0.5;
  const isInText = (element: Element) =>
    element.tagName === 'A' &&
    (element.parentElement?.textContent ?? '').length > (element.textContent ?? '').length + 20;
  return all
    .filter((one) => isSmall(one) && !isInText(one.element))
    .filter(({ element, box }) => {
      const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
      return all.some((other) => {
        if (other.element === element || other.element.contains(element) || element.contains(other.element))
          return false;
        const across = Math.max(other.box.left - x, 0, x - other.box.right);
        const down = Math.max(other.box.top - y, 0, y - other.box.bottom);
        return Math.hypot(across, down) < LEAST / 2;
      });
    })
    .map(({ element, box }) => `${element.outerHTML.slice(0, 90)}: ${box.width.toFixed(0)} × ${box.height.toFixed(0)}`);
}

/** Parts that are out of reach or cause horizontal scrolling. Runs in the page. */
export function unreachableWhenZoomed(): string[] {
  const found: string[] = [];
  const { scrollWidth } = document.documentElement;
  if (scrollWidth > innerWidth) found.push(`sideways by ${scrollWidth - innerWidth}`);
  for (const element of document.querySelectorAll('button, a[href], input, select, textarea, h1, h2')) {
    if (element.closest('.unseen, .skip, [inert]') !== null || !element.checkVisibility()) continue;
    element.scrollIntoView({ block: 'center', inline: 'center' });
    const box = (element.closest('label') ?? element).getBoundingClientRect();
    const isReached = box.bottom > 0 && box.top < innerHeight && box.right > 0 && box.left < innerWidth;
    if (!isReached && box.width > 1) found.push(`out of reach: ${element.outerHTML.slice(0, 80)}`);
  }
  scrollTo(0, 0);
  return found;
}
