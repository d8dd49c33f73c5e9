import './search.css';
import { useEffect, useRef } from 'react';
import { useTexts } from '../../../i18n';
import { useAppState, useAppStore } from '../../../store';
import { currentHash, replaceUrl } from '../../../store/address/url-writer';
import { isSearchShortcut } from '../../../store/loading/KeyPressBuffer';
import { lazyComponent } from '../../../store/loading/lazy-component';
import { OverlayFallback } from '../../../store/loading/OverlayFallback';
import type { PageId } from '../../../store/route';
import { Icon, IconButton } from '../../../ui';
import { useEventListener } from '../../../ui/useEventListener';
import type { SearchDialogProps } from './SearchDialog';

export function SearchButton() {
  const store = useAppStore();
  const texts = useTexts();
  return (
    <IconButton
      icon={<Icon name="search" size={18} />}
      label={texts.pages.search}
      hint={texts.keyName('Ctrl+k')}
      tip="end"
      aria-haspopup="dialog"
      aria-keyshortcuts="Control+K"
      onClick={() => store.showPanel('palette')}
    />
  );
}

/** Renders the search dialog when it's open. Ctrl+K opens it, and static pages link to it with `?search`. */
export function Search({ page }: { readonly page: PageId }) {
  const store = useAppStore();
  const isOpen = useAppState((state) => state.view.panel === 'palette');
  const cameFromStaticPage = useRef(false);
  useEffect(() => {
    if (location.search !== '?search') return;
    cameFromStaticPage.current = document.referrer.startsWith(`${location.origin}/`);
    replaceUrl(location.pathname + currentHash());
    store.showPanel('palette');
  }, [store]);
  useEventListener('document', 'keydown', (event) => {
    if (!isSearchShortcut(event)) return;
    // Override the browser's own search shortcut.
    event.preventDefault();
    store.showPanel('palette');
  });
  const hide = () => {
    cameFromStaticPage.current = false;
    store.showPanel(null);
  };
  const cancel = () => {
    if (cameFromStaticPage.current) history.back();
    hide();
  };
  return isOpen ? <SearchDialog page={page} onClose={cancel} onLeave={hide} /> : null;
}

const SearchDialog = lazyComponent<SearchDialogProps>(
  async () => (await import('./SearchDialog')).SearchDialog,
  OverlayFallback,
);
