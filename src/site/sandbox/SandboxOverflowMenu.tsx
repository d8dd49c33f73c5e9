import { languageInfo, nextLanguage, useTexts } from '../../i18n';
import { commandSuitsProtocol, type UiCommandId, uiCommandById, uiCommandLabel, useAppStore } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { hasLecture } from '../../store/stored-keys';
import { Icon, MenuButton, type MenuItem } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { availablePages } from '../../views/layout/site-sections';
import { protocolMenuItems } from './protocol-menu-items';

const ENTRIES: readonly (UiCommandId | null)[] = [
  'newCluster',
  'scenarios',
  'undo',
  'branches',
  'bookmarks',
  'addToLecture',
  'goTo',
  'diagram',
  'stops',
  null,
  'share',
  'open',
  'settings',
  null,
  'members',
  'options',
  'rules',
  null,
  'partition',
  'network',
  'timing',
  'clients',
  'compose',
  null,
  'ask',
  'safety',
  'summary',
  'legend',
  'palette',
  'lecture',
  'fullScreen',
];

/** On phones, less common items are in submenus. */
const NARROW: readonly UiCommandId[] = ['scenarios', 'newCluster', 'ask', 'undo', 'share'];

const GROUPS = {
  network: ['compose', 'clients', 'partition', 'heal', 'network', 'timing'],
  servers: ['inspector', 'alignTimers', 'spreadTimers', 'restartAll', 'members', 'options', 'rules'],
  time: ['goTo', 'stops', 'bookmarks', 'addToLecture', 'branches', 'diagram'],
  more: ['why', 'summary', 'safety', 'legend', 'open', 'palette', 'lecture', 'fullScreen'],
} satisfies Record<string, readonly UiCommandId[]>;

const NARROW_END: readonly UiCommandId[] = ['help', 'settings'];

/** The menu of everything without a button of its own. */
export function SandboxOverflowMenu() {
  const store = useAppStore();
  const texts = useTexts();
  const { form, lecture } = usePageLayout();
  const items = (): MenuItem[] => {
    const context = uiCommandContextOf(store);
    const itemOf = (id: UiCommandId | null): MenuItem => {
      if (id === null) return { type: 'rule' };
      const { enabled, run, keys } = uiCommandById(id);
      return {
        type: 'item',
        id,
        label: uiCommandLabel(uiCommandById(id), texts.actions, context),
        keyName: keys[0] === undefined || form === 'narrow' ? undefined : texts.keyName(keys[0]),
        disabled: !enabled(context),
        onSelect: () => run(context),
      };
    };
    const { kit } = store.getState().session.trace;
    const itemsOf = (ids: readonly (UiCommandId | null)[]) =>
      ids
        .filter((id) => id === null || commandSuitsProtocol(uiCommandById(id), kit))
        .filter((id) => id !== 'addToLecture' || hasLecture())
        .map(itemOf);
    const pages: MenuItem = {
      type: 'group',
      id: 'pages',
      label: texts.pages.nav,
      items: [{ id: 'home', href: '#home' } as const, ...availablePages()].map(({ id, href }) => ({
        type: 'item',
        id,
        label: texts.pages[id],
        onSelect: () => {
          window.location.hash = href;
        },
      })),
    };
    // On a projector, the header needs the room of its links for the name of the run.
    if (form !== 'narrow') return lecture ? [pages, ...itemsOf(['help', ...ENTRIES])] : itemsOf(ENTRIES);
    const other = nextLanguage(texts.language);
    const groups = (Object.keys(GROUPS) as (keyof typeof GROUPS)[]).map((id): MenuItem => {
      return { type: 'group', id, label: texts.app.header.groups[id], items: itemsOf(GROUPS[id]) };
    });
    return [
      pages,
      { type: 'rule' },
      ...NARROW.map(itemOf),
      { type: 'rule' },
      {
        type: 'group',
        id: 'protocol',
        label: texts.app.header.protocol,
        items: protocolMenuItems(texts.app.header.protocols, kit.id),
      },
      ...groups,
      { type: 'rule' },
      ...NARROW_END.map(itemOf),
      {
        type: 'item',
        id: 'language',
        label: languageInfo(other).name,
        onSelect: () => store.setSettings({ language: other }),
      },
    ];
  };
  return (
    <MenuButton hideArrow className="button button--plain button--icon" label={texts.app.header.menu} items={items}>
      <Icon name="menu" size={18} />
    </MenuButton>
  );
}
