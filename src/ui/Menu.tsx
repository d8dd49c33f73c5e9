import { type ComponentType, useEffect, useState } from 'react';
import type { MenuProps } from './MenuList';
import { afterDrawing } from './turns';

/** Loaded after the first picture, once for all menus. */
let here: ComponentType<MenuProps> | null = null;

/** Loads the component that shows menus. Rejects if it cannot be loaded; the next call tries again. */
async function loadMenu(): Promise<ComponentType<MenuProps>> {
  here ??= (await import('./MenuList')).MenuList;
  return here;
}

/** Loads it before anybody opens one. If that fails, the first menu tries again. */
export const preloadMenu = (): Promise<unknown> =>
  afterDrawing()
    .then(loadMenu)
    .catch(() => undefined);

export const isMenuLoaded = (): boolean => here !== null;

/** An open menu while mounted. It closes if it cannot be loaded. */
export function Menu(props: MenuProps) {
  const [List, setList] = useState(() => here);
  const [close] = useState(() => props.onClose);
  useEffect(() => {
    loadMenu().then(
      (list) => setList(() => list),
      () => close(),
    );
  }, [close]);
  return List && <List {...props} />;
}
