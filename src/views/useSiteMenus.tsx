import { useState } from 'react';
import type { Mark } from '../picture/marks/mark-types';
import { type UiCommandId, useAppState } from '../store';
import { lazyComponent } from '../store/loading/lazy-component';
import type { OpenSite, SiteButtonsProps, SiteMenuProps } from './SiteMenus';

const SiteButtons = lazyComponent<SiteButtonsProps>(async () => (await import('./SiteMenus')).SiteButtons);
const SiteMenu = lazyComponent<SiteMenuProps>(async () => (await import('./SiteMenus')).SiteMenu);

/** Makes each site's name on the stage a button, whose menu has the moves on that site that the page `allows`. */
export function useSiteMenus(allows: (id: UiCommandId) => boolean = () => true) {
  const all = useAppState(({ session }) => session.run.config.sites);
  const sites = allows('crash') || allows('heal') || allows('addServer') ? all : undefined;
  const [open, setOpen] = useState<OpenSite | null>(null);
  return {
    overlay: (_layout: unknown, _columns: unknown, marks: readonly Mark[]) =>
      sites && <SiteButtons sites={sites} marks={marks} onOpen={setOpen} />,
    menu: sites && open && <SiteMenu {...open} sites={sites} allows={allows} onClose={() => setOpen(null)} />,
  };
}
