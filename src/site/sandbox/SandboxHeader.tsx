import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { useScenarioName, useTexts } from '../../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { SandboxOrigin } from '../../store/route';
import { Icon, MenuButton } from '../../ui';
import { useRuleNames } from '../../views/DisabledRulesNote';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { useIsScenarioModified } from '../../views/useIsScenarioModified';
import { HeaderFrame, PageLinks } from '../shell/PageHeader';
import { LanguageButton } from '../shell/PreferenceButtons';
import { SearchButton } from '../shell/search/Search';
import { SandboxBackLink } from './SandboxBackLink';
import { SandboxOverflowMenu } from './SandboxOverflowMenu';
import { useViewItems } from './tools';
import { useIsProtocolInMenu, useProtocolItems } from './useProtocolItems';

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
  const { app, common, protocolOverrides } = useTexts();
  const { id } = useAppState(({ session }) => session.trace.kit);
  const names: Readonly<Record<string, string | undefined>> = app.header.protocols;
  const recorded = useIsViewingRecording();
  const hasCode = useAppState(({ session }) => session.run.config.code !== undefined);
  const isOwn = recorded || hasCode;
  const isTight = usePageLayout().form === 'narrow';
  const items = useProtocolItems(isOwn ? '' : id);
  const isListed = useIsProtocolInMenu();
  if (isListed) return null;
  if (isOwn && isTight) return <RunName />;
  const name = isOwn ? app.header.protocol : (names[id] ?? protocolOverrides?.name ?? '');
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

/** Shows that this is a recording, with its file name. */
const RecordingBadge = lazyComponent<object>(
  async () => (await import('../../tools/recording/RecordingPane')).RecordingSourceBadge,
  () => null,
);
