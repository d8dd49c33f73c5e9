import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Icon } from './icons';
import { loadMenu, Menu } from './Menu';
import type { MenuItem } from './MenuList';
import type { Rect } from './place-menu';
import { afterDrawing } from './turns';

interface MenuButtonProps {
  /** The name of the button and of its menu. */
  readonly label: string;
  /** The content of the button. */
  readonly children: ReactNode;
  readonly items: () => readonly MenuItem[];
  /** Hides the arrow. */
  readonly bare?: boolean;
  readonly className?: string;
}

/** A button that opens a menu, also with the arrow keys. */
export function MenuButton({
  label,
  children,
  items,
  bare = false,
  className = 'button button--outline',
}: MenuButtonProps) {
  const ref = useRef<HTMLButtonElement>(null);
  const [anchor, setAnchor] = useState<Rect | null>(null);
  // Preloads the menu.
  useEffect(
    () =>
      void afterDrawing()
        .then(loadMenu)
        .catch(() => undefined),
    [],
  );
  const open = () => setAnchor(ref.current?.getBoundingClientRect() ?? null);
  return (
    <>
      <button
        ref={ref}
        type="button"
        className={className}
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={anchor !== null}
        onPointerDown={(event) => {
          // Pressing the button closes an open menu. The click that follows must not open it again.
          if (anchor !== null) event.currentTarget.dataset.closing = 'true';
        }}
        onClick={(event) => {
          const { dataset } = event.currentTarget;
          if (dataset.closing === undefined) open();
          delete dataset.closing;
        }}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
          event.preventDefault();
          open();
        }}
      >
        {children}
        {bare ? null : <Icon name="chevron" size={12} />}
      </button>
      {anchor === null ? null : <Menu label={label} items={items()} anchor={anchor} onClose={() => setAnchor(null)} />}
    </>
  );
}
