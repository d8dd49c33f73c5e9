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

/** An open menu while mounted. */
export function Menu(props: MenuProps) {
  const [List, setList] = useState(() => here);
  useEffect(() => {
    loadMenu().then(
      (list) => setList(() => list),
      () => undefined,
    );
  }, []);
  return List && <List {...props} />;
}
