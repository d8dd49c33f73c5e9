/** The site's header as menu items, for pages and phones that have no room for it. */
import { languageInfo, nextLanguage, useTexts } from '../../i18n';
import { type UserSettings, useAppStore } from '../../store';
import { navigate } from '../../store/address/url-writer';
import type { MenuItem } from '../../ui';
import { menuItem } from '../../ui';
import { availablePages } from '../../views/layout/site-sections';

const THEMES: readonly UserSettings['theme'][] = ['auto', 'light', 'dark', 'projector'];

export const linkItem = (id: string, label: string, address: string) =>
  ({ type: 'item', id, label, onSelect: () => navigate(address) }) as const;

export function usePageItems(): () => MenuItem[] {
  const { pages } = useTexts();
  return () => availablePages().map(({ id, href }) => linkItem(id, pages[id], href));
}

export function useThemeItems(): () => MenuItem[] {
  const store = useAppStore();
  const { themes } = useTexts().app.header;
  return () =>
    THEMES.map((id) =>
      menuItem(themes[id], () => store.setSettings({ theme: id }), { checked: id === store.getState().settings.theme }),
    );
}

export function usePreferenceItems(): () => MenuItem[] {
  const store = useAppStore();
  const { app, language } = useTexts();
  const themes = useThemeItems();
  const other = languageInfo(nextLanguage(language));
  return () => [
    { type: 'item', id: 'language', label: other.name, onSelect: () => store.setSettings({ language: other.tag }) },
    { type: 'group', id: 'theme', label: app.header.theme, items: themes() },
  ];
}

export function useSiteMenuItems(): () => MenuItem[] {
  const store = useAppStore();
  const { pages, keyName } = useTexts();
  const pageItems = usePageItems();
  const preferences = usePreferenceItems();
  return () => [
    menuItem(pages.search, () => store.showPanel('palette'), { keyName: keyName('Ctrl+k') }),
    { type: 'group', id: 'pages', label: pages.nav, items: pageItems() },
    ...preferences(),
  ];
}
