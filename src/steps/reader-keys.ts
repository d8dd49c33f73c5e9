/** The keyboard shortcuts for moving through a lesson, on its page and in an embed. */

export interface StoryKeys {
  next(): void;
  back(): void;
  first(): void;
  last(): void;
}

const NEXT = [' ', 'Enter', 'ArrowRight', 'ArrowDown', 'PageDown'];
const BACK = ['ArrowLeft', 'ArrowUp', 'PageUp', 'Backspace'];

/** The keys that scroll a page. They change the step only if there's nothing to scroll. */
const SCROLLING = [' ', 'ArrowDown', 'ArrowUp', 'PageDown', 'PageUp', 'Home', 'End'];

export const pageOverflows = (): boolean => document.documentElement.scrollHeight > innerHeight + 1;

/** Elements that handle Space and Enter themselves, and an open question, which they must not skip. */
const HANDLES_ACTIVATION_KEYS =
  'a[href], button, summary, input, select, textarea, [role="menuitem"], [role="menuitemradio"], .step-question.is-open';
/** Elements that handle the arrow keys themselves. */
const HANDLES_ARROW_KEYS = 'input, select, textarea, [role="menu"], [role="group"][tabindex="0"]';

type Press = Pick<
  KeyboardEvent,
  'key' | 'target' | 'defaultPrevented' | 'altKey' | 'ctrlKey' | 'metaKey' | 'isComposing' | 'repeat'
>;

/** The action for a key press, or null if it isn't a shortcut or the focused element handles it. */
export function chapterActionForKey(press: Press): keyof StoryKeys | null {
  const { key, target, altKey, ctrlKey, metaKey } = press;
  if (press.defaultPrevented || altKey || ctrlKey || metaKey || press.isComposing || press.repeat) return null;
  const isIn = (selector: string) => target instanceof Element && target.closest(selector) !== null;
  const isPress = key === ' ' || key === 'Enter';
  if (isPress ? isIn(HANDLES_ACTIVATION_KEYS) : isIn(HANDLES_ARROW_KEYS)) return null;
  if (SCROLLING.includes(key) && !isIn('[role="slider"]') && pageOverflows()) return null;
  if (NEXT.includes(key)) return 'next';
  if (BACK.includes(key)) return 'back';
  if (key === 'Home') return 'first';
  return key === 'End' ? 'last' : null;
}
