import { useTexts } from '../i18n';
import type { PointedMark } from '../picture/stage/pointer/pointed-mark';
import { type StageSelection, type UiCommandId, useAppStore } from '../store';
import { uiCommandContextOf } from '../store/commands/command-hooks';
import { commandMenuItems } from '../store/commands/command-menu-items';
import { Menu, type MenuItem, type Rect } from '../ui';
import type { StageContextMenuState } from './StageContextMenu';

const COMMANDS: Partial<Record<PointedMark['type'], readonly UiCommandId[]>> = {
  server: ['crash', 'expireTimer', 'isolate', 'readHere'],
  timer: ['expireTimer'],
  entries: ['compact', 'inspector'],
  values: ['readHere'],
  message: ['drop', 'duplicate', 'deliver'],
  cut: ['heal'],
  link: ['heal', 'network'],
  client: ['write', 'read', 'crashClient'],
};

/** About the size of a menu, in pixels. */
const ITEM_HEIGHT = 36;
const WIDTH = 180;

interface MarkMenuProps {
  readonly mark: PointedMark;
  readonly anchor: Rect;
  readonly onMore: (menu: StageContextMenuState) => void;
  readonly onClose: () => void;
}

/** The chief actions on a mark, at the first click. It stands beside the mark, clear of the sentence below. */
export function MarkMenu({ mark, anchor, onMore, onClose }: MarkMenuProps) {
  const store = useAppStore();
  const texts = useTexts();
  const own = mark.type === 'server' || mark.type === 'message' ? mark : null;
  const target: StageSelection | null = 'server' in mark ? { type: 'server', id: mark.server } : own;
  const items: MenuItem[] = commandMenuItems(COMMANDS[mark.type] ?? [], uiCommandContextOf(store, target), texts);
  if (items.length === 0) return null;
  const { more, label } = texts.app.few;
  if (mark.type === 'server')
    items.push({ type: 'item', id: 'more', label: `${more}…`, onSelect: () => onMore({ target: mark, anchor }) });
  const top = anchor.top + anchor.height - ITEM_HEIGHT * items.length - 16;
  // Towards the outside of the ring, so that it hides no neighbour.
  const isLeft = anchor.left > WIDTH + 8 && anchor.left < window.innerWidth / 5;
  const beside = { left: anchor.left + (isLeft ? -WIDTH - 8 : anchor.width + 8), top, width: 0, height: 0 };
  return <Menu isPassive label={label} items={items} anchor={beside} onClose={onClose} />;
}
