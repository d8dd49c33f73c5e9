import './search.css';
import { useEffect } from 'react';
import { useTexts } from '../../../i18n';
import { useAppState, useAppStore } from '../../../store';
import { isSearchShortcut } from '../../../store/loading/KeyPressBuffer';
import { lazyComponent } from '../../../store/loading/lazy-component';
import { OverlayFallback } from '../../../store/loading/OverlayFallback';
import type { PageId } from '../../../store/route';
import { Icon } from '../../../ui';
import { usePageLayout } from '../../../views/layout/layout-hooks';
import type { SearchDialogProps } from './SearchDialog';

/** Opens the search, by click or Ctrl+K on every page. */
export function SearchField({ page }: { readonly page: PageId }) {
  const store = useAppStore();
  const texts = useTexts();
  // The header of the sandbox is full, and phones have no such keys.
  const isShort = usePageLayout().form !== 'wide' || page === 'play';
  const isOpen = useAppState((state) => state.view.panel === 'palette');
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (!isSearchShortcut(event)) return;
      // Browsers have a search of their own under this key.
      event.preventDefault();
      store.showPanel('palette');
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [store]);
  return (
    <>
      <button
        type="button"
        className={isShort ? 'search-field search-field--short' : 'search-field'}
        aria-haspopup="dialog"
        aria-keyshortcuts="Control+K"
        onClick={() => store.showPanel('palette')}
      >
        <Icon name="search" />
        <span className="search-field__name">{texts.pages.search}</span>
        {isShort ? null : (
          <kbd translate="no" className="key" aria-hidden>
            {texts.keyName('Ctrl+k')}
          </kbd>
        )}
      </button>
      {isOpen ? <SearchDialog page={page} onClose={() => store.showPanel(null)} /> : null}
    </>
  );
}

const SearchDialog = lazyComponent<SearchDialogProps>(
  async () => (await import('./SearchDialog')).SearchDialog,
  OverlayFallback,
);
