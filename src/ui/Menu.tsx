import { type KeyboardEvent, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { elementScale } from './css-zoom-rect-patch';
import { Icon } from './icons';
import { maxMenuHeight, positionBesideAnchor, type Rect } from './place-menu';
import { dropSecondClick } from './single-click';
import { useClosedFromOutside } from './useClosedFromOutside';
import { useEventListener } from './useEventListener';
import { useFocusInside } from './useFocusInside';

export type MenuItem =
  | { readonly type: 'rule' }
  | {
      readonly type: 'item';
      readonly id: string;
      readonly label: string;
      readonly icon?: ReactNode;
      /** The keyboard shortcut for the same command. */
      readonly keyName?: string;
      readonly disabled?: boolean;
      /** Whether the item is checked. Omit it for an item that can't be. */
      readonly checked?: boolean;
      /** Whether the item is an independent checkbox instead of one of several radio options. */
      readonly isToggle?: boolean;
      readonly onSelect: () => void;
    }
  /** A submenu. Its items replace the others while it is open. */
  | { readonly type: 'group'; readonly id: string; readonly label: string; readonly items: readonly MenuItem[] };

type Command = Extract<MenuItem, { type: 'item' }>;

export const menuItem = (label: string, onSelect: () => void, more?: Partial<Command>): Command => ({
  type: 'item',
  id: label,
  label,
  onSelect,
  ...more,
});

/** Joins two lists of items, with a rule between them unless the first is empty. */
export const joinMenus = (first: readonly MenuItem[], second: readonly MenuItem[]): readonly MenuItem[] =>
  first.length > 0 ? [...first, { type: 'rule' }, ...second] : second;

export interface MenuProps {
  /** The name of the menu. */
  readonly label: string;
  /** Whether to show the label above the items. */
  readonly titled?: boolean;
  readonly items: readonly MenuItem[];
  /** The bounds of the element that the menu belongs to, in window pixels. */
  readonly anchor: Rect;
  /** Whether the menu leaves the focus where it is and closes on any key outside it, so that shortcuts keep working. */
  readonly isPassive?: boolean;
  readonly onClose: () => void;
}

/**
 * A menu that's open while it's mounted. The arrow keys, Home, End, and letters move the focus, Enter selects, and Esc
 * or Tab closes it. In a submenu, Esc goes back instead.
 */
export function Menu({ label, titled = false, items, anchor, isPassive = false, onClose }: MenuProps) {
  const ref = useRef<HTMLDivElement>(null);
  const [shown, setShown] = useState<string | null>(null);
  const last = useRef<string | null>(null);
  const group = items.find((item) => item.type === 'group' && item.id === shown);
  const inside = group?.type === 'group' ? group : null;
  useEffect(() => {
    if (last.current === shown) return;
    // Focus the first item of an opened submenu, or the submenu's own item after closing it.
    const [back, first] = itemsOf(ref.current);
    if (shown !== null) (first ?? back).focus();
    else ref.current?.querySelector<HTMLElement>(`[data-group="${last.current}"]`)?.focus();
    last.current = shown;
  }, [shown]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a group has another height.
  useLayoutEffect(() => {
    const menu = ref.current;
    if (menu === null) return;
    const screen = { width: window.innerWidth, height: window.innerHeight };
    menu.style.maxHeight = `${Math.floor(maxMenuHeight(anchor, screen) / elementScale(menu))}px`;
    positionBesideAnchor(anchor, menu);
  }, [anchor, shown]);
  useFocusInside(ref, isPassive ? nowhere : startOf);
  const onAnyKey = ({ target }: Event) => !isPassive || ref.current?.contains(target as Node) || onClose();
  // Listen on the window, to run before any shortcut that would cause a render that removes this listener.
  useEventListener('window', 'keydown', onAnyKey, { capture: true });
  // In a short window, the focused item may be out of view.
  useLayoutEffect(() => {
    ref.current?.querySelector(':focus')?.scrollIntoView?.({ block: 'nearest' });
  }, []);
  useClosedFromOutside(ref, onClose);
  return (
    <div
      ref={ref}
      className="menu"
      role="menu"
      aria-label={inside?.label ?? label}
      onKeyDown={(event) => {
        if (!isGroupKey(event, inside !== null)) {
          onMenuKey(event, onClose);
          return;
        }
        event.preventDefault();
        event.stopPropagation();
        setShown(inside === null ? groupOf(document.activeElement) : null);
      }}
    >
      {titled ? (
        <div className="menu__title" aria-hidden="true">
          {label}
        </div>
      ) : null}
      {/* An open submenu's own item stays mounted, because Orca ignores a move of the focus from a removed element. */}
      {(inside === null ? items : [inside, ...inside.items]).map((item, i) =>
        item.type === 'rule' ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: rules are all alike.
          <hr key={`rule ${i}`} className="menu__rule" />
        ) : item.type === 'group' ? (
          <GroupItem key={`group ${item.id}`} group={item} isOpen={item === inside} onToggle={setShown} />
        ) : (
          <Item key={item.id} item={item} onClose={onClose} />
        ),
      )}
    </div>
  );
}

const groupOf = (element: Element | null): string | null => element?.getAttribute('data-group') ?? null;

/** Whether the key opens the focused submenu, or closes the open one. */
function isGroupKey({ key }: KeyboardEvent, isInside: boolean): boolean {
  if (isInside) return key === 'ArrowLeft' || key === 'Escape';
  return key === 'ArrowRight' && groupOf(document.activeElement) !== null;
}

interface GroupItemProps {
  readonly group: Extract<MenuItem, { type: 'group' }>;
  readonly isOpen: boolean;
  /** Takes the ID of the submenu to show, or null to go back. */
  readonly onToggle: (id: string | null) => void;
}

function GroupItem({ group: { id, label }, isOpen, onToggle }: GroupItemProps) {
  return (
    <button
      type="button"
      role="menuitem"
      aria-haspopup="menu"
      aria-expanded={isOpen}
      data-group={isOpen ? undefined : id}
      className={isOpen ? 'menu__item menu__back' : 'menu__item'}
      tabIndex={-1}
      onClick={() => onToggle(isOpen ? null : id)}
    >
      {isOpen && <Icon name="previous" />}
      <span>{label}</span>
      {!isOpen && <Icon name="next" />}
    </button>
  );
}

function Item({ item, onClose }: { readonly item: Command; readonly onClose: () => void }) {
  const { label, icon, keyName, disabled = false, checked, isToggle, onSelect } = item;
  const choose = () => {
    if (disabled) return;
    dropSecondClick();
    onClose();
    onSelect();
  };
  return (
    <button
      type="button"
      {...(checked === undefined
        ? { role: 'menuitem' }
        : { role: isToggle ? 'menuitemcheckbox' : 'menuitemradio', 'aria-checked': checked })}
      aria-disabled={disabled}
      className="menu__item"
      tabIndex={-1}
      onClick={choose}
      onPointerMove={(event) => event.currentTarget.focus({ preventScroll: true })}
    >
      {checked === undefined ? icon : <span className="menu__check">{checked ? <Icon name="check" /> : null}</span>}
      <span>{label}</span>
      {keyName === undefined ? null : (
        <span className="key" aria-hidden="true">
          {keyName}
        </span>
      )}
    </button>
  );
}

function onMenuKey(event: KeyboardEvent<HTMLElement>, onClose: () => void): void {
  const items = itemsOf(event.currentTarget);
  const at = items.indexOf(document.activeElement as HTMLElement);
  const moves: Record<string, number> = {
    ArrowDown: at + 1,
    ArrowUp: at - 1 + items.length,
    Home: 0,
    End: items.length - 1,
  };
  const move = moves[event.key];
  if (event.key === 'Escape' || event.key === 'Tab') onClose();
  else if (move !== undefined) items[move % items.length]?.focus();
  else if (event.key.length === 1 && event.key !== ' ' && !event.ctrlKey && !event.metaKey)
    byLetter(items, at, event.key);
  else return;
  if (event.key !== 'Tab') event.preventDefault();
  event.stopPropagation();
}

const nowhere = () => null;

/**
 * The item to focus first, which is the selected one if the menu starts with radio options, and otherwise the first.
 */
function startOf(menu: HTMLElement): HTMLElement | null {
  const [first = null] = itemsOf(menu);
  const chosen =
    first?.getAttribute('role') === 'menuitemradio' ? menu.querySelector<HTMLElement>('[aria-checked="true"]') : null;
  return chosen ?? first;
}

/** Focuses the next item that starts with the letter. */
function byLetter(items: readonly HTMLElement[], at: number, letter: string): void {
  const turned = [...items.slice(at + 1), ...items.slice(0, at + 1)];
  turned.find((item) => item.textContent?.trim().toLowerCase().startsWith(letter.toLowerCase()))?.focus();
}

function itemsOf(menu: HTMLElement | null): HTMLElement[] {
  return menu === null ? [] : [...menu.querySelectorAll<HTMLElement>('.menu__item')];
}
