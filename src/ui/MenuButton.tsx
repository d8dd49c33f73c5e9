import { type ReactNode, useRef, useState } from 'react';
import { Icon, type IconName } from './icons';
import { Menu, type MenuItem } from './Menu';
import type { Rect } from './place-menu';

interface MenuButtonProps {
  /** The name of the button and of its menu. */
  readonly label: string;
  readonly children: ReactNode;
  readonly items: () => readonly MenuItem[];
  readonly hideArrow?: boolean;
  readonly className?: string;
}

/** A button that opens a menu on a click, or on the Up or Down arrow key. */
export function MenuButton({ label, children, items, hideArrow = false, className = 'button' }: MenuButtonProps) {
  const ref = useRef<HTMLButtonElement>(null);
  const [anchor, setAnchor] = useState<Rect | null>(null);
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
        onClick={() => (anchor === null ? open() : setAnchor(null))}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
          event.preventDefault();
          open();
        }}
      >
        {children}
        {hideArrow ? null : <Icon name="chevron" size={12} />}
      </button>
      {anchor === null ? null : <Menu label={label} items={items()} anchor={anchor} onClose={() => setAnchor(null)} />}
    </>
  );
}

export const IconMenuButton = ({ icon = 'more', ...menu }: Omit<MenuButtonProps, 'children'> & { icon?: IconName }) => (
  <MenuButton hideArrow className="button button--plain button--icon" {...menu}>
    <Icon name={icon} size={18} />
  </MenuButton>
);
