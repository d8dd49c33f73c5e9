import { useEffect, useState } from 'react';
import type { Frame } from '../engine/trace/frame-types';
import { useTexts } from '../i18n';
import { type UiCommandId, useAppStore } from '../store';
import { uiCommandContextOf } from '../store/commands/command-hooks';
import { commandMenuItems } from '../store/commands/command-menu-items';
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
  const loseMessage = useLoseMessage();
  const commands = (...ids: UiCommandId[]) => commandMenuItems(ids, uiCommandContextOf(store), texts);
  const items = (): MenuItem[] => [
    ...(isRowShort() ? commands('undo', 'timing') : []),
    ...commands('rules', 'options'),
    { type: 'rule' },
    ...(onDraw ? [{ type: 'item', id: 'draw', label: few.draw, onSelect: onDraw } as const] : commands('partition')),
    { type: 'item', id: 'lose', label: few.lose, onSelect: loseMessage },
    ...commands('alignTimers', 'restartAll', 'addServer'),
    { type: 'rule' },
    ...commands('newCluster', 'scenarios'),
  ];
  return (
    <MenuButton hideArrow className="button button--plain few__more" label={few.more} items={items}>
      <Icon name="more" size={20} />
    </MenuButton>
  );
}

/** The key of the most recently sent message that can still be dropped, or -1 if there's none. */
const lastMessage = ({ messages }: Frame): number =>
  messages.findLast(({ phase, dropReason }) => phase === 'flying' && dropReason === null)?.key ?? -1;

/** Returns a function that drops the newest message in flight, or the next one sent if there is none. */
function useLoseMessage(): () => void {
  const store = useAppStore();
  const [isLosing, setLosing] = useState(false);
  useEffect(() => {
    if (!isLosing) return;
    let isOpen = true;
    // Check on every frame, because a message may be in flight for only two frames.
    const lose = () => {
      const message = lastMessage(store.frame());
      if (message < 0 || !isOpen) return;
      isOpen = false;
      setLosing(false);
      store.act({ type: 'drop', message });
    };
    lose();
    return store.subscribeFrame(() => queueMicrotask(lose));
  }, [isLosing, store]);
  return () => {
    setLosing(true);
    if (!store.isHeld() && !store.isMotionReduced()) store.play();
  };
}
