/** Loads and saves the settings in localStorage. Never throws. */
import { isRecord } from '../engine/utils';
import { LANGUAGES } from '../i18n';
import { upgradeSettings } from '../upgrade/storage';
import { DEFAULT_SETTINGS, DRAWERS, UI_SCALES, type UserSettings } from './app-state';
import { type StorageArea, storedJson } from './browser-storage';

const stored = storedJson('raftarium.settings', readSettings, 1);

type Choice = Exclude<keyof UserSettings, 'drawers'>;

const CHOICES: { readonly [Name in Choice]: readonly UserSettings[Name][] } = {
  theme: ['auto', 'light', 'dark', 'projector'],
  lightSlides: [false, true],
  language: ['auto', ...LANGUAGES],
  motion: ['auto', 'reduce', 'full'],
  shortcuts: [true, false],
  sound: [false, true],
  scale: UI_SCALES,
};

/** The saved settings; invalid or missing ones get their defaults. */
export const loadSettings = stored.load;

/** Saves only the settings that changed, because another tab may have changed the others. */
export const saveSettings = (changed: Partial<UserSettings>, storage: StorageArea): boolean =>
  stored.update((settings) => ({ ...settings, ...changed }), storage);

function readSettings(saved: unknown): UserSettings {
  if (!isRecord(saved)) return DEFAULT_SETTINGS;
  const fields = upgradeSettings(saved);
  const valid = Object.entries<readonly unknown[]>(CHOICES).filter(([name, choices]) => choices.includes(fields[name]));
  return {
    ...DEFAULT_SETTINGS,
    ...Object.fromEntries(valid.map(([name]) => [name, fields[name]])),
    drawers: DRAWERS.filter((drawer) => Array.isArray(fields.drawers) && fields.drawers.includes(drawer)),
  };
}
