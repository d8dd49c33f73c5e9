import { createLazyCache, loadTexts, useLocalizedResource } from '../../../i18n';
import type { UiCommandId } from '../../../store';
import { useEmbedState } from '../embed-context';

/** Shortcuts and their names are loaded lazily, after the first picture. */
const KEYS = createLazyCache(async (language) => {
  const [{ embedShortcutFor }, { keyName }] = await Promise.all([import('./keyboard-shortcuts'), loadTexts(language)]);
  return (id: UiCommandId) => {
    const key = embedShortcutFor(id);
    return key === undefined ? undefined : keyName(key);
  };
});

/** Returns a function that names a command's shortcut key. It gives undefined if there's none or shortcuts are off. */
export function useShortcutNames(): (id: UiCommandId) => string | undefined {
  const nameOf = useLocalizedResource(KEYS).data;
  const hasKeys = useEmbedState(({ options }) => options.hotkeys === 'focus');
  return (id) => (hasKeys ? nameOf?.(id) : undefined);
}
