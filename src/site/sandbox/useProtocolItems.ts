/** The menu of what to play with: a protocol, a number of servers, or one's own example. */
import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { useTexts } from '../../i18n';
import { SERVER_COUNT_RANGE, useAppState, useAppStore, useFrameSelector } from '../../store';
import { uiCommandContextOf, useIsViewingRecording } from '../../store/commands/command-hooks';
import { commandMenuItems } from '../../store/commands/command-menu-items';
import { exampleAddress, protocolAddress } from '../../store/route';
import type { MenuItem } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';

/** On a phone, a plain cluster of Raft needs no name in the header, so its menu is a part of the main one. */
export function useIsProtocolInMenu(): boolean {
  const isNarrow = usePageLayout().form === 'narrow';
  const isRecorded = useIsViewingRecording();
  const hasOwnName = useTexts().protocolOverrides?.name !== undefined;
  const isScenario = useAppState(({ session }) => session.scenario !== null);
  return isNarrow && !isRecorded && !hasOwnName && !isScenario;
}

/** @param shown the id of the protocol on stage */
export function useProtocolItems(shown: string): () => MenuItem[] {
  const store = useAppStore();
  const { app, pages } = useTexts();
  const serversItem = useServersItem();
  const openExample = () => {
    const { text } = store.getState().session.run;
    window.location.hash = text === undefined ? '#example' : exampleAddress(text);
  };
  return () => [
    ...Object.entries(app.header.protocols).map(
      ([id, label]): MenuItem => ({
        type: 'item',
        id: `protocol-${id}`,
        label,
        checked: id === shown,
        onSelect: () => {
          if (id !== shown) window.location.hash = protocolAddress(id);
        },
      }),
    ),
    { type: 'rule' },
    serversItem(),
    { type: 'item', id: 'example', label: pages.example, onSelect: openExample },
    { type: 'item', id: 'logs', label: app.header.ownLogs, onSelect: () => store.showPanel('open') },
  ];
}

const ON_SERVERS = ['addServer', 'members', 'restartAll', 'alignTimers', 'spreadTimers', 'newCluster'] as const;

/** The submenu for the size and the members of the cluster. */
function useServersItem(): () => MenuItem {
  const store = useAppStore();
  const texts = useTexts();
  const { header } = texts.app;
  const count = useFrameSelector(useCallback((frame: Frame) => frame.servers.length, []));
  const items = (): MenuItem[] => [
    ...Array.from({ length: SERVER_COUNT_RANGE.max - SERVER_COUNT_RANGE.min + 1 }, (_, i): MenuItem => {
      const servers = SERVER_COUNT_RANGE.min + i;
      return {
        type: 'item',
        id: String(servers),
        label: header.newOf(servers),
        checked: servers === count,
        onSelect: () => store.newCluster(servers),
      };
    }),
    { type: 'rule' },
    ...commandMenuItems(ON_SERVERS, uiCommandContextOf(store), texts),
  ];
  return () => ({ type: 'group', id: 'servers', label: header.servers(count), items: items() });
}
