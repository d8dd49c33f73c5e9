import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { useScenarioName, useTexts } from '../../i18n';
import { SERVER_COUNT_RANGE, useAppState, useAppStore, useFrameSelector } from '../../store';
import { uiCommandContextOf, useIsViewingRecording } from '../../store/commands/command-hooks';
import { commandMenuItems } from '../../store/commands/command-menu-items';
import { lazyComponent } from '../../store/loading/lazy-component';
import { exampleAddress, type SandboxOrigin } from '../../store/route';
import { Icon, MenuButton, type MenuItem } from '../../ui';
import { useRuleNames } from '../../views/DisabledRulesNote';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { useIsScenarioModified } from '../../views/useIsScenarioModified';
import { HeaderFrame, PageLinks } from '../shell/PageHeader';
import { LanguageButton } from '../shell/PreferenceButtons';
import { SearchButton } from '../shell/search/Search';
import { protocolMenuItems } from './protocol-menu-items';
import { SandboxBackLink } from './SandboxBackLink';
import { SandboxOverflowMenu } from './SandboxOverflowMenu';
import { useViewItems } from './tools';

/** One row: the site, what is on stage, and the menus. */
export function SandboxHeader({ back }: { readonly back: SandboxOrigin | null }) {
  const { form } = usePageLayout();
  const { label } = useTexts().app.tools;
  const views = useViewItems();
  const isNarrow = form === 'narrow';
  return (
    <HeaderFrame page="play" content="stage">
      {form === 'wide' && back === null && <PageLinks page="play" />}
      {back !== null && <SandboxBackLink back={back} />}
      {back === null && isNarrow && <ProtocolButton />}
      <div className="head__space" />
      {!isNarrow && <RunName />}
      <RulesOff />
      {!isNarrow && back === null && <ProtocolButton />}
      {!isNarrow && (
        <>
          <MenuButton className="button button--plain" label={label} items={views}>
            {label}
          </MenuButton>
          <SearchButton />
          <LanguageButton />
        </>
      )}
      <SandboxOverflowMenu />
    </HeaderFrame>
  );
}

/** Warns that rules are switched off, and names them; links to the rules. */
function RulesOff() {
  const store = useAppStore();
  const texts = useTexts().app.header;
  const off = useFrameSelector(useCallback((frame: Frame) => frame.options.off, []));
  const names = useRuleNames(off);
  if (off.length === 0) return null;
  return (
    <button
      type="button"
      className="head__off"
      title={texts.rulesOffHint(names ?? off)}
      aria-haspopup="dialog"
      onClick={() => store.showPanel('rules')}
    >
      {texts.rulesOff(off.length)}
    </button>
  );
}

/** The name of a scenario or recording. A new cluster has none. */
function RunName() {
  const recorded = useIsViewingRecording();
  const name = useScenarioName(useAppState((state) => state.session.scenario));
  const code = useAppState(({ session }) => session.run.config.code);
  const isChanged = useIsScenarioModified();
  const { protocolOverrides, app } = useTexts();
  if (recorded) return <RecordingBadge />;
  if (code !== undefined) {
    return (
      <a className="head__run" href={`#write=own&code=${code}`}>
        {protocolOverrides?.name}
      </a>
    );
  }
  return name === null ? null : <span className="head__run">{isChanged ? app.header.changed(name) : name}</span>;
}

/** The menu of what to play with, and the name of the run. */
function ProtocolButton() {
  const store = useAppStore();
  const { app, common, pages, protocolOverrides } = useTexts();
  const { id } = useAppState(({ session }) => session.trace.kit);
  const names: Readonly<Record<string, string | undefined>> = app.header.protocols;
  const recorded = useIsViewingRecording();
  const hasCode = useAppState(({ session }) => session.run.config.code !== undefined);
  const isOwn = recorded || hasCode;
  const isTight = usePageLayout().form === 'narrow';
  const serversItem = useServersItem();
  if (isOwn && isTight) return <RunName />;
  const name = isOwn ? app.header.protocol : (names[id] ?? protocolOverrides?.name ?? '');
  const openExample = () => {
    const { text } = store.getState().session.run;
    window.location.hash = text === undefined ? '#example' : exampleAddress(text);
  };
  const items = (): MenuItem[] => [
    ...protocolMenuItems(app.header.protocols, isOwn ? '' : id),
    { type: 'rule' },
    serversItem(),
    { type: 'item', id: 'example', label: pages.example, onSelect: openExample },
    { type: 'item', id: 'logs', label: app.header.ownLogs, onSelect: () => store.showPanel('open') },
  ];
  const label = isOwn ? name : common.labelled(app.header.protocol, name);
  if (!isTight) {
    return (
      <MenuButton className="button button--plain" label={label} items={items}>
        {name}
      </MenuButton>
    );
  }
  return (
    <MenuButton hideArrow className="head__protocol" label={label} items={items}>
      <b>{name}</b>
      <Icon name="chevron" size={12} />
      <RunName />
    </MenuButton>
  );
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

/** Shows that this is a recording, with its file name. */
const RecordingBadge = lazyComponent<object>(
  async () => (await import('../../tools/recording/RecordingPane')).RecordingSourceBadge,
  () => null,
);
