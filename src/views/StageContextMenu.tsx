import { useTexts } from '../i18n';
import { type StageSelection, type UiCommandId, useAppStore } from '../store';
import { uiCommandContextOf } from '../store/commands/command-hooks';
import { commandMenuItems } from '../store/commands/command-menu-items';
import { Icon, type IconName, Menu, type Rect } from '../ui';

export interface StageContextMenuState {
  readonly target: StageSelection;
  readonly anchor: Rect;
}

const ICONS: Partial<Record<UiCommandId, IconName>> = {
  crash: 'power',
  freeze: 'pause',
  expireTimer: 'timer',
  isolate: 'isolate',
  machine: 'clock',
  wipe: 'disk',
  drop: 'drop',
  duplicate: 'copy',
  deliver: 'deliver',
};

export const COMMANDS_ON: Record<StageSelection['type'], readonly UiCommandId[]> = {
  server: [
    'crash',
    'freeze',
    'expireTimer',
    'isolate',
    'refuse',
    'transfer',
    'membership',
    'compact',
    'wipe',
    'machine',
  ],
  message: ['drop', 'duplicate', 'deliver'],
};

export interface StageContextMenuProps {
  readonly state: StageContextMenuState;
  readonly onClose: () => void;
  /** Filters the items; by default all are shown. */
  readonly allows?: (id: UiCommandId) => boolean;
}

/** The context menu of a server or a message. */
export function StageContextMenu({ state, onClose, allows = () => true }: StageContextMenuProps) {
  const store = useAppStore();
  const texts = useTexts();
  const { target, anchor } = state;
  const context = uiCommandContextOf(store, target);
  const items = commandMenuItems(COMMANDS_ON[target.type].filter(allows), context, texts).map((item) => {
    const icon = ICONS[item.id];
    return { ...item, icon: icon && <Icon name={icon} /> };
  });
  const label = target.type === 'server' ? texts.common.server(target.id) : texts.groups.message;
  return <Menu label={label} titled items={items} anchor={anchor} onClose={onClose} />;
}
