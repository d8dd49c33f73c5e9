import { useTexts } from '../../i18n';
import { type UiCommandId, useAppStore } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { commandMenuItems } from '../../store/commands/command-menu-items';
import { hasLecture } from '../../store/stored-keys';
import { Icon, MenuButton, type MenuItem } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { useSiteMenuItems } from '../shell/site-menu';
import { useViewItems } from './tools';
import { useIsProtocolInMenu, useProtocolItems } from './useProtocolItems';

const FIRST: readonly UiCommandId[] = ['scenarios', 'newCluster', 'undo', 'share'];

const GROUPS = {
  network: ['compose', 'clients', 'partition', 'heal', 'network', 'timing'],
  servers: ['inspector', 'alignTimers', 'spreadTimers', 'restartAll', 'members', 'options', 'rules'],
  time: ['goTo', 'stops', 'bookmarks', 'addToLecture', 'branches'],
  more: ['why', 'ask', 'summary', 'safety', 'legend', 'open', 'lecture', 'fullScreen'],
} satisfies Record<string, readonly UiCommandId[]>;

/** The menu of everything without a button of its own. */
export function SandboxOverflowMenu() {
  const store = useAppStore();
  const texts = useTexts();
  const { header, tools } = texts.app;
  const isNarrow = usePageLayout().form === 'narrow';
  const views = useViewItems();
  const protocols = useProtocolItems('raft');
  const listsProtocols = useIsProtocolInMenu();
  const site = useSiteMenuItems();
  const items = (): MenuItem[] => {
    const context = uiCommandContextOf(store);
    const commands = (ids: readonly UiCommandId[]) =>
      commandMenuItems(ids, context, texts).filter(({ id }) => id !== 'addToLecture' || hasLecture());
    const groups = (Object.keys(GROUPS) as (keyof typeof GROUPS)[]).map(
      (id): MenuItem => ({ type: 'group', id, label: header.groups[id], items: commands(GROUPS[id]) }),
    );
    return [
      ...(isNarrow ? [{ type: 'group', id: 'views', label: tools.label, items: views() } as const] : []),
      ...(listsProtocols
        ? [{ type: 'group', id: 'protocol', label: header.protocol, items: protocols() } as const]
        : []),
      ...commands(FIRST),
      { type: 'rule' },
      ...groups,
      { type: 'rule' },
      ...site(),
      ...commands(['help', 'settings']),
    ];
  };
  return (
    <MenuButton hideArrow className="button button--plain button--icon" label={header.menu} items={items}>
      <Icon name="menu" size={18} />
    </MenuButton>
  );
}
