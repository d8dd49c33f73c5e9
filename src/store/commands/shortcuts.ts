/** Finds the command for a key press. These functions are pure, and the caller listens to the keyboard. */

import { UI_COMMAND_REGISTRY, type UiCommandId } from './registry';
import type { UiCommand } from './ui-command';

/** The fields of `KeyboardEvent` that are read. */
export interface KeyPress {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
  readonly shiftKey: boolean;
  /** Whether the key is repeating because it's held down. */
  readonly repeat?: boolean;
  /** Whether text is being composed, for example with a Chinese input method. */
  readonly isComposing?: boolean;
  readonly defaultPrevented?: boolean;
  readonly target?: unknown;
}

/** Commands that repeat while their key is held. */
const REPEATED: readonly UiCommandId[] = [
  'eventBack',
  'eventForward',
  'singleBack',
  'singleForward',
  'serverBack',
  'serverForward',
  'roundBack',
  'roundForward',
  'secondBack',
  'secondForward',
  'zoomIn',
  'zoomOut',
];

const BY_KEY = new Map(UI_COMMAND_REGISTRY.flatMap((entry) => entry.keys.map((key) => [key, entry] as const)));

/**
 * Returns the command for a key press, along with the key's name in the registry, or null if it isn't a shortcut.
 *
 * @param shortcuts whether single-key shortcuts are on. Ctrl combinations and Esc work either way.
 */
export function uiCommandForKey(
  press: KeyPress,
  shortcuts: boolean,
): { readonly entry: UiCommand<UiCommandId>; readonly key: string } | null {
  if (press.altKey || press.isComposing || press.defaultPrevented) return null;
  const key = nameOf(press);
  const entry = BY_KEY.get(key);
  if (entry === undefined) return null;
  const isSingle = !key.startsWith('Ctrl+') && key !== 'Escape';
  if (isSingle && (!shortcuts || takesKeys(press.target, key))) return null;
  // In a text field Ctrl+Z undoes typing.
  if (key === 'Ctrl+z' && takesText(press.target)) return null;
  if (press.repeat && !REPEATED.includes(entry.id)) return null;
  return { entry, key };
}

/**
 * The key as the registry writes it. Returns null if the focused element uses the key, or if the press is a repeat,
 * includes Alt, is composing text, or was already handled.
 */
export function unclaimedShortcutKey(press: KeyPress): string | null {
  if (press.altKey || press.isComposing || press.defaultPrevented || press.repeat) return null;
  const key = nameOf(press);
  return takesKeys(press.target, key) ? null : key;
}

/** The key as the registry writes it. Symbols already imply Shift; letters and named keys do not. */
function nameOf({ key, ctrlKey, metaKey, shiftKey }: KeyPress): string {
  const isSign = key.length === 1 && key.toLowerCase() === key.toUpperCase() && key !== ' ';
  const plain = key.length === 1 ? key.toLowerCase() : key;
  return `${ctrlKey || metaKey ? 'Ctrl+' : ''}${shiftKey && !isSign ? 'Shift+' : ''}${plain}`;
}

interface ElementLike {
  readonly tagName?: unknown;
  readonly type?: unknown;
  readonly isContentEditable?: unknown;
  getAttribute?(name: string): string | null;
}

const NOT_TYPED_IN = ['button', 'checkbox', 'color', 'file', 'image', 'radio', 'range', 'reset', 'submit'];

/** Whether the element handles typing, as text fields and dropdowns do. */
function takesText(target: unknown): boolean {
  if (typeof target !== 'object' || target === null) return false;
  const { tagName, type, isContentEditable } = target as ElementLike;
  if (isContentEditable === true) return true;
  if (tagName === 'TEXTAREA' || tagName === 'SELECT') return true;
  return tagName === 'INPUT' && !NOT_TYPED_IN.includes(String(type));
}

/** Roles that use the arrow keys, Home and End themselves. */
const MOVED_BY_ARROWS = [
  'slider',
  'radio',
  'tab',
  'menuitem',
  'menuitemradio',
  'menuitemcheckbox',
  'option',
  'spinbutton',
];

/**
 * Whether the focused element handles the key itself. For example, text fields take every key, buttons take Space, and
 * sliders take the arrow keys.
 */
function takesKeys(target: unknown, key: string): boolean {
  if (takesText(target)) return true;
  if (typeof target !== 'object' || target === null) return false;
  const element = target as ElementLike;
  const role = element.getAttribute?.('role') ?? '';
  const type = element.tagName === 'INPUT' ? String(element.type) : '';
  // A slider has no use for Space, and someone who has just dragged one probably wants to pause.
  if (key === ' ' && type !== 'range')
    return (
      ['BUTTON', 'SUMMARY', 'INPUT'].includes(String(element.tagName)) ||
      role === 'button' ||
      MOVED_BY_ARROWS.includes(role)
    );
  const isMove = /Arrow(Left|Right|Up|Down)$|^Home$|^End$/.test(key);
  return isMove && (MOVED_BY_ARROWS.includes(role) || type === 'range' || type === 'radio');
}
