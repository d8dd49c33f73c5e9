import { useTexts } from '../../i18n';
import { canBecomeFigure } from '../../steps/drafts/why-no-steps';
import { type UiCommandId, useAppStore } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { commandMenuItems } from '../../store/commands/command-menu-items';
import { editorAddress } from '../../store/route';
import { hasLecture } from '../../store/stored-keys';
import { Icon, MenuButton, type MenuItem } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { linkItem, usePageItems, usePreferenceItems } from '../shell/site-menu';
import { useViewItems } from './tools';

/** The sandbox's menu. Commands that only experts use are left out, because they can be found by searching. */
export function SandboxOverflowMenu() {
  const store = useAppStore();
  const texts = useTexts();
  const { header, tools } = texts.app;
  const isNarrow = usePageLayout().form === 'narrow';
  const views = useViewItems();
  const pages = usePageItems();
  const preferences = usePreferenceItems();
  const commands = (...ids: UiCommandId[]) => commandMenuItems(ids, uiCommandContextOf(store), texts);
  const items = (): MenuItem[] => {
    const { run, trace } = store.getState().session;
    const { text, bookmarks = [] } = run;
    return [
      ...(isNarrow ? [{ type: 'group', id: 'views', label: tools.label, items: views() } as const] : []),
      ...commands('share'),
      ...(canBecomeFigure(trace) ? commands('makeFigure') : []),
      ...commands('open', 'branches', hasLecture() ? 'addToLecture' : 'lecture', 'bookmark'),
      ...(bookmarks.length > 0 ? commands('bookmarks') : []),
      linkItem('example', texts.pages.example, text === undefined ? '#scenarios' : editorAddress(text)),
      { type: 'rule' },
      ...(isNarrow ? [{ type: 'group', id: 'pages', label: texts.pages.nav, items: pages() } as const] : []),
      ...commands('legend', 'help', 'settings'),
      ...(isNarrow ? preferences().filter((item) => item.type === 'item') : []),
    ];
  };
  return (
    <MenuButton hideArrow className="button button--plain button--icon" label={header.menu} items={items}>
      <Icon name="menu" size={18} />
    </MenuButton>
  );
}
