import { languageInfo, nextLanguage, useTexts } from '../../i18n';
import { type UserSettings, useAppState, useAppStore } from '../../store';
import { Button, Icon, MenuButton, type MenuItem } from '../../ui';
import { useTheme } from '../../views/layout/document-hooks';

/** Switches to the other language. The label is in that language. */
export function LanguageButton() {
  const store = useAppStore();
  const other = languageInfo(nextLanguage(useTexts().language));
  return (
    <Button
      variant="plain"
      lang={other.tag}
      aria-label={other.switchTo}
      onClick={() => store.setSettings({ language: other.tag })}
    >
      {other.name}
    </Button>
  );
}

const THEMES: readonly UserSettings['theme'][] = ['auto', 'light', 'dark', 'projector'];

export function ThemeButton() {
  const store = useAppStore();
  const { app, common } = useTexts();
  const texts = app.header;
  const chosen = useAppState((state) => state.settings.theme);
  const theme = useTheme();
  const items = () =>
    THEMES.map(
      (id): MenuItem => ({
        type: 'item',
        id,
        label: texts.themes[id],
        checked: id === chosen,
        onSelect: () => store.setSettings({ theme: id }),
      }),
    );
  return (
    <MenuButton
      hideArrow
      className="button button--plain button--icon"
      label={common.labelled(texts.theme, texts.themes[theme])}
      items={items}
    >
      <Icon name="sun" size={18} />
    </MenuButton>
  );
}
