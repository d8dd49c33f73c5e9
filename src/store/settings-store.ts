import { createStore, type StoreApi } from 'zustand/vanilla';
import type { UserSettings } from './app-state';
import type { StorageArea } from './browser-storage';
import { loadSettings, saveSettings } from './settings-storage';

/** The owner of the settings, which all of a tab's pages share. Each page's `state.settings` follows it. */
export interface SettingsStore extends Pick<StoreApi<UserSettings>, 'getState' | 'subscribe'> {
  change(changed: Partial<UserSettings>): void;
}

export function createSettingsStore(storage: StorageArea): SettingsStore {
  const { getState, setState, subscribe } = createStore(() => loadSettings(storage));
  const change = (changed: Partial<UserSettings>) => {
    setState(changed);
    saveSettings(changed, storage);
  };
  return { getState, subscribe, change };
}
