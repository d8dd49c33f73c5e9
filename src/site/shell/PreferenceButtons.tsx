import { languageInfo, nextLanguage, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { Button, IconMenuButton } from '../../ui';
import { useTheme } from '../../views/layout/document-hooks';
import { useThemeItems } from './site-menu';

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

export function ThemeButton() {
  const { app, common } = useTexts();
  const texts = app.header;
  const theme = useTheme();
  const items = useThemeItems();
  return <IconMenuButton icon="sun" label={common.labeled(texts.theme, texts.themes[theme])} items={items} />;
}
