import { useTexts } from '../i18n';
import { type UiCommandId, useAppStore } from '../store';
import { uiCommandContextOf } from '../store/commands/command-hooks';
import { commandMenuItems } from '../store/commands/command-menu-items';
import { dropNextMessage } from '../store/commands/drop-next-message';
import { Icon, MenuButton, type MenuItem } from '../ui';

export interface ClusterMenuProps {
  /** Whether the row is too short for Undo and Timing, which then move into the menu. */
  readonly isRowShort: () => boolean;
  /** Explains how to draw a partition. Left out where the picture can't be drawn on. */
  readonly onDraw?: () => void;
}

/** The menu at the end of the row of buttons, with more actions on the whole cluster. */
export function ClusterMenu({ isRowShort, onDraw }: ClusterMenuProps) {
  const store = useAppStore();
  const texts = useTexts();
  const { few } = texts.app;
  const commands = (...ids: UiCommandId[]) => commandMenuItems(ids, uiCommandContextOf(store), texts);
  const items = (): MenuItem[] => [
    ...commands('scenarios', 'rules', 'members'),
    ...(isRowShort() ? commands('timing', 'undo') : []),
    { type: 'rule' },
    ...(onDraw ? [{ type: 'item', id: 'draw', label: few.draw, onSelect: onDraw } as const] : commands('partition')),
    { type: 'item', id: 'lose', label: few.lose, onSelect: () => dropNextMessage(store) },
    ...commands('alignTimers', 'restartAll'),
    { type: 'rule' },
    ...commands('newCluster'),
  ];
  return (
    <MenuButton hideArrow className="button button--plain few__more" label={few.more} items={items}>
      <Icon name="more" size={20} />
    </MenuButton>
  );
}
