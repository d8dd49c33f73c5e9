import { type UiCommandId, useAppStore } from '../../store';
import { uiCommandForKey } from '../../store/commands/shortcuts';
import { useEventListener } from '../../ui/useEventListener';

/** Runs each of these actions on the key that its command has in the sandbox, such as S for `lecture`. */
export function usePageShortcuts(actions: Partial<Readonly<Record<UiCommandId, () => void>>>): void {
  const store = useAppStore();
  useEventListener('document', 'keydown', (event) => {
    const id = uiCommandForKey(event, store.getState().settings.shortcuts)?.entry.id;
    const action = id === undefined ? undefined : actions[id];
    if (action === undefined || document.querySelector('dialog[open]') !== null) return;
    event.preventDefault();
    action();
  });
}
