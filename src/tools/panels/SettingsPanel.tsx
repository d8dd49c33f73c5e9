import { DIALOG_TEXTS, languageChoices, useTexts } from '../../i18n';
import { UI_SCALES, type UserSettings, useAppState, useAppStore } from '../../store';
import { SelectField } from '../../ui';

const THEMES = ['auto', 'light', 'dark', 'projector'] as const;
const MOTIONS = ['auto', 'reduce', 'full'] as const;

export function SettingsPanel() {
  const store = useAppStore();
  const { header } = useTexts().app;
  const words = useTexts(DIALOG_TEXTS).app.settings;
  const settings = useAppState((state) => state.settings);
  const set = (change: Partial<UserSettings>) => store.setSettings(change);
  const choices = <Value extends string>(values: readonly Value[], labels: Readonly<Record<Value, string>>) =>
    values.map((value) => ({ value, label: labels[value] }));
  return (
    <div className="panel-stack">
      <SelectField
        label={words.theme}
        value={settings.theme}
        choices={choices(THEMES, header.themes)}
        onChange={(theme) => set({ theme })}
      />
      <SelectField
        label={words.language}
        value={settings.language}
        choices={languageChoices(words.systemLanguage)}
        onChange={(language) => set({ language })}
      />
      <SelectField
        label={words.motion}
        value={settings.motion}
        choices={choices(MOTIONS, words.motions)}
        onChange={(motion) => set({ motion })}
      />
      <SelectField
        label={words.shortcuts}
        value={settings.shortcuts ? 'on' : 'off'}
        choices={choices(['on', 'off'] as const, words)}
        onChange={(value) => set({ shortcuts: value === 'on' })}
      />
      <SelectField
        label={words.sound}
        value={settings.sound ? 'on' : 'off'}
        choices={choices(['off', 'on'] as const, words)}
        onChange={(value) => set({ sound: value === 'on' })}
      />
      <SelectField
        label={words.scale}
        value={String(settings.scale)}
        choices={UI_SCALES.map((value) => ({ value: String(value), label: words.scaleValue(value) }))}
        onChange={(value) => set({ scale: Number(value) })}
      />
    </div>
  );
}
