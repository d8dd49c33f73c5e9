import { useTexts } from '../i18n';
import {
  commandSuitsProtocol,
  type StageSelection,
  type UiCommandId,
  uiCommandById,
  uiCommandLabel,
  useAppStore,
} from '../store';
import { uiCommandContextOf } from '../store/commands/command-hooks';
import { Icon, type IconName, Menu, type MenuItem, type Rect } from '../ui';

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
  drop: 'drop',
  duplicate: 'copy',
  deliver: 'deliver',
};

const ENTRIES: Record<StageSelection['type'], readonly UiCommandId[]> = {
  server: ['crash', 'freeze', 'expireTimer', 'isolate', 'refuse', 'transfer', 'membership', 'compact', 'machine'],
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
  const { kit } = store.getState().session.trace;
  const offered = ENTRIES[target.type].filter((id) => allows(id) && commandSuitsProtocol(uiCommandById(id), kit));
  const items = offered.map((id): MenuItem => {
    const { enabled, run, keys } = uiCommandById(id);
    const icon = ICONS[id];
    return {
      type: 'item',
      id,
      label: uiCommandLabel(uiCommandById(id), texts.actions, context),
      icon: icon === undefined ? undefined : <Icon name={icon} />,
      keyName: keys[0] === undefined ? undefined : texts.keyName(keys[0]),
      disabled: !enabled(context),
      onSelect: () => run(context),
    };
  });
  const label = target.type === 'server' ? texts.common.server(target.id) : texts.groups.message;
  return <Menu label={label} titled items={items} anchor={anchor} onClose={onClose} />;
}
