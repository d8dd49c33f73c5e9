import { useEffect } from 'react';
import { type UiCommandId, useAppStore } from '../../player/store';

/** Keys of the sandbox that mean the same on another page, such as S for what the page can present. */
export function usePageShortcuts(actions: Partial<Readonly<Record<UiCommandId, () => void>>>): void {
  const store = useAppStore();
  useEffect(() => {
    const left = new AbortController();
    // The command registry need not delay the page.
    import('../../player/store/commands/shortcuts').then(
      ({ uiCommandForKey: entryForKey }) => {
        const onKeyDown = (event: KeyboardEvent) => {
          const id = entryForKey(event, store.getState().settings.shortcuts)?.entry.id;
          const action = id === undefined ? undefined : actions[id];
          if (action === undefined || document.querySelector('dialog[open]') !== null) return;
          event.preventDefault();
          action();
        };
        if (!left.signal.aborted) document.addEventListener('keydown', onKeyDown, left);
      },
      () => undefined,
    );
    return () => left.abort();
  }, [store, actions]);
}
