import { useTexts } from '../i18n';
import { type StageSelection, type UiCommandId, useAppStore } from '../store';
import { uiCommandContextOf } from '../store/commands/command-hooks';
import { commandMenuItems } from '../store/commands/command-menu-items';
import { Menu, type MenuItem, type Rect } from '../ui';
import { type HandOptions, itemsByHand } from './by-hand/hand-on-store';

export interface StageMenuState {
  readonly target: StageSelection;
  readonly anchor: Rect;
  /** Whether the menu leaves keyboard shortcuts to the page, as it does when a click opened it. */
  readonly isPassive?: boolean;
}

export interface StageMenuProps {
  readonly state: StageMenuState;
  readonly commands: Readonly<Record<StageSelection['type'], readonly UiCommandId[]>>;
  readonly hand?: HandOptions;
  readonly onClose: () => void;
}

/** The menu of a server or a message. */
export function StageMenu({ state: { target, ...place }, commands, hand, onClose }: StageMenuProps) {
  const store = useAppStore();
  const texts = useTexts();
  const items: MenuItem[] = commandMenuItems(commands[target.type], uiCommandContextOf(store, target), texts);
  const moves = target.type === 'server' ? itemsByHand(store, target.id, texts, hand) : [];
  if (moves.length > 0) items.push({ type: 'group', id: 'byHand', label: texts.app.byHand.menu, items: moves });
  const label = target.type === 'server' ? texts.common.server(target.id) : texts.groups.message;
  return items.length > 0 && <Menu label={label} titled items={items} {...place} onClose={onClose} />;
}
