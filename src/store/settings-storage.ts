/** Loads and saves the settings in localStorage. Never throws. */
import { LANGUAGES } from '../i18n';
import { DEFAULT_SETTINGS, DRAWERS, UI_SCALES, type UserSettings } from './app-state';
import type { StoreEnvironment } from './environment-types';
import { isSavedByNewerVersion } from './storage-version';

const KEY = 'raftarium.settings';
const VERSION = 1;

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
export function loadSettings({ storage }: Pick<StoreEnvironment, 'storage'>): UserSettings {
  try {
    return readSettings(JSON.parse(storage?.getItem(KEY) ?? 'null'));
  } catch {
    return DEFAULT_SETTINGS;
  }
}

/** Saves only the settings that changed, because another tab may have changed the others. */
export function saveSettings({ storage }: Pick<StoreEnvironment, 'storage'>, changed: Partial<UserSettings>): void {
  try {
    if (isSavedByNewerVersion(storage?.getItem(KEY) ?? null, VERSION)) return;
    storage?.setItem(KEY, JSON.stringify({ version: VERSION, ...loadSettings({ storage }), ...changed }));
  } catch {
    // Storage is full or blocked: the settings last until the page is closed.
  }
}

function readSettings(saved: unknown): UserSettings {
  if (typeof saved !== 'object' || saved === null || !('version' in saved) || saved.version !== VERSION) {
    return DEFAULT_SETTINGS;
  }
  const fields = saved as Record<string, unknown>;
  const choose = <Name extends Choice>(name: Name): UserSettings[Name] =>
    CHOICES[name].find((choice) => choice === fields[name]) ?? DEFAULT_SETTINGS[name];
  // Saved settings may have a single `allTools` flag instead of `drawers`.
  const { drawers, allTools } = fields;
  return {
    theme: choose('theme'),
    lightSlides: choose('lightSlides'),
    language: choose('language'),
    motion: choose('motion'),
    shortcuts: choose('shortcuts'),
    sound: choose('sound'),
    scale: choose('scale'),
    drawers: DRAWERS.filter((drawer) => (Array.isArray(drawers) ? drawers.includes(drawer) : allTools === true)),
  };
}
