import './sandbox-bar.css';
import { useCallback, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { useScenarioName, useTexts } from '../../i18n';
import {
  commandSuitsProtocol,
  SERVER_COUNT_RANGE,
  uiCommandById,
  useAppState,
  useAppStore,
  useFrameSelector,
} from '../../store';
import { uiCommandContextOf, useIsViewingRecording } from '../../store/commands/command-hooks';
import { lazyComponent } from '../../store/loading/lazy-component';
import { exampleAddress, type SandboxOrigin } from '../../store/route';
import { Button, Icon, IconButton, MenuButton, type MenuItem } from '../../ui';
import { useRuleNames } from '../../views/DisabledRulesNote';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { useIsScenarioModified } from '../../views/useIsScenarioModified';
import { PageHeader } from '../shell/PageHeader';
import { protocolMenuItems } from './protocol-menu-items';
import { SandboxBackLink } from './SandboxBackLink';
import { SandboxOverflowMenu } from './SandboxOverflowMenu';
import { ToolButtons, ToolMenu } from './tools';

/** The header of the sandbox, with a row for what belongs to this run. */
export function SandboxHeader({ back, isFromChapter }: HeaderProps) {
  const { form, lecture } = usePageLayout();
  const { regions } = useTexts().app;
  const title = back === null ? <ProtocolButton /> : <SandboxBackLink back={back} />;
  const menu = (
    <>
      <RulesOff />
      {form === 'narrow' ? null : <ToolMenu />}
      <SandboxOverflowMenu />
    </>
  );
  if (form === 'narrow') return <PageHeader page="play" content="stage" title={title} menu={menu} />;
  // A cluster taken over from a chapter must keep its position on the page.
  if (isFromChapter) return <PageHeader page="play" content="stage" tools={menu} />;
  // On a projector, the pictures need the room.
  if (lecture) {
    const tools = (
      <>
        {title}
        <ServersButton />
        {menu}
      </>
    );
    return <PageHeader page="play" content="stage" tools={tools} />;
  }
  return (
    <div className="page__top">
      <PageHeader page="play" content="stage" />
      <section className="sandbox-bar" aria-label={regions.run}>
        {title}
        <ServersButton />
        <RulesOff />
        <RunName />
        <div className="head__space" />
        {form === 'wide' ? <ToolButtons /> : <ToolMenu />}
        <CopyLink />
        <HelpButton />
        <SandboxOverflowMenu />
      </section>
    </div>
  );
}

interface HeaderProps {
  /** The place to go back to; null if there is none, or if the page has the link. */
  readonly back: SandboxOrigin | null;
  /** The cluster was taken over from a chapter. */
  readonly isFromChapter: boolean;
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
  const { form, lecture } = usePageLayout();
  const isTight = form === 'narrow' || lecture;
  if (isOwn && isTight) return <RunName />;
  const name = isOwn ? app.header.protocol : (names[id] ?? protocolOverrides?.name ?? '');
  const openExample = () => {
    const { text } = store.getState().session.run;
    window.location.hash = text === undefined ? '#example' : exampleAddress(text);
  };
  const items = (): MenuItem[] => [
    ...protocolMenuItems(app.header.protocols, isOwn ? '' : id),
    { type: 'rule' },
    { type: 'item', id: 'example', label: pages.example, onSelect: openExample },
    { type: 'item', id: 'logs', label: app.header.ownLogs, onSelect: () => store.showPanel('open') },
  ];
  const label = isOwn ? name : common.labelled(app.header.protocol, name);
  if (!isTight) {
    return (
      <MenuButton label={label} items={items}>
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

const ON_SERVERS = ['addServer', 'members', 'restartAll', 'alignTimers', 'spreadTimers'] as const;

function ServersButton() {
  const store = useAppStore();
  const texts = useTexts();
  const { header } = texts.app;
  const count = useFrameSelector(useCallback((frame: Frame) => frame.servers.length, []));
  const kit = useAppState(({ session }) => session.trace.kit);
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
    ...ON_SERVERS.filter((id) => commandSuitsProtocol(uiCommandById(id), kit)).map((id): MenuItem => {
      const context = uiCommandContextOf(store);
      return {
        type: 'item',
        id,
        label: texts.actions[id].label,
        keyName: texts.keyName(uiCommandById(id).keys[0]),
        checked: false,
        disabled: !uiCommandById(id).enabled(context),
        onSelect: () => uiCommandById(id).run(context),
      };
    }),
    { type: 'rule' },
    {
      type: 'item',
      id: 'new',
      label: texts.actions.newCluster.label,
      checked: false,
      onSelect: () => store.showPanel('newCluster'),
    },
  ];
  return (
    <MenuButton label={header.chooseServers(count)} items={items}>
      {header.servers(count)}
    </MenuButton>
  );
}

/** Copies a link to this run and instant. */
function CopyLink() {
  const store = useAppStore();
  const texts = useTexts().app.header;
  const recorded = useIsViewingRecording();
  const [state, setState] = useState<'idle' | 'copied' | 'failed'>('idle');
  const copy = () => {
    const write = (link: string) => navigator.clipboard.writeText(`${location.href.split('#')[0]}${link}`);
    store
      .link()
      .then(write)
      .then(
        () => setState('copied'),
        () => {
          setState('failed');
          store.showPanel('share');
        },
      );
  };
  const settle = () => setState('idle');
  return (
    <>
      <Button
        className="head__copy"
        disabled={recorded}
        icon={<Icon name={state === 'copied' ? 'check' : 'share'} />}
        onClick={copy}
        onBlur={settle}
        onPointerLeave={settle}
      >
        {state === 'copied' ? texts.copied : texts.copy}
      </Button>
      <span className="unseen" role="status">
        {state === 'copied' ? texts.copied : state === 'failed' ? texts.copyFailed : ''}
      </span>
    </>
  );
}

function HelpButton() {
  const store = useAppStore();
  const texts = useTexts();
  return (
    <IconButton
      label={texts.app.header.help}
      hint={texts.keyName('?')}
      tip="end"
      aria-haspopup="dialog"
      icon={<Icon name="help" size={18} />}
      onClick={() => store.showPanel('help')}
    />
  );
}

/** Shows that this is a recording, with its file name. */
const RecordingBadge = lazyComponent<object>(
  async () => (await import('../../tools/recording/RecordingPane')).RecordingSourceBadge,
  () => null,
);
