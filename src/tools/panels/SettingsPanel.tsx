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
  const field = <Name extends 'theme' | 'language' | 'motion' | 'scale'>(name: Name) => ({
    label: words[name],
    value: settings[name],
    onChange: (value: UserSettings[Name]) => store.setSettings({ [name]: value }),
  });
  const toggle = (name: 'shortcuts' | 'sound', states: readonly ('on' | 'off')[]) => (
    <SelectField
      label={words[name]}
      value={settings[name] ? 'on' : 'off'}
      choices={states.map((value) => ({ value, label: words[value] }))}
      onChange={(value) => store.setSettings({ [name]: value === 'on' })}
    />
  );
  return (
    <div className="panel-stack">
      <SelectField {...field('theme')} choices={THEMES.map((value) => ({ value, label: header.themes[value] }))} />
      <SelectField {...field('language')} choices={languageChoices(words.systemLanguage)} />
      <SelectField {...field('motion')} choices={MOTIONS.map((value) => ({ value, label: words.motions[value] }))} />
      {toggle('shortcuts', ['on', 'off'])}
      {toggle('sound', ['off', 'on'])}
      <SelectField
        {...field('scale')}
        choices={UI_SCALES.map((value) => ({ value, label: words.scaleValue(value) }))}
      />
    </div>
  );
}
