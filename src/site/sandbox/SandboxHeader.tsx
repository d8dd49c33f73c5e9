import { useCallback } from 'react';
import { movesOf } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { useScenarioName, useTexts } from '../../i18n';
import { canBecomeFigure } from '../../steps/drafts/why-no-steps';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { SandboxOrigin } from '../../store/route';
import { Button, MenuButton } from '../../ui';
import { useRuleNames } from '../../views/DisabledRulesNote';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { useIsScenarioModified } from '../../views/useIsScenarioModified';
import { HeaderFrame, PageLinks } from '../shell/PageHeader';
import { LanguageButton } from '../shell/PreferenceButtons';
import { SearchButton } from '../shell/search/Search';
import { SandboxBackLink } from './SandboxBackLink';
import { SandboxOverflowMenu } from './SandboxOverflowMenu';
import { useViewItems } from './tools';

/** The sandbox's header, which is one row with the site's links, the name of the run, and the menus. */
export function SandboxHeader({ back }: { readonly back: SandboxOrigin | null }) {
  const { form } = usePageLayout();
  const { label } = useTexts().app.tools;
  const views = useViewItems();
  const isNarrow = form === 'narrow';
  const example = back !== null && 'example' in back && back.example;
  return (
    <HeaderFrame page="play" content="stage">
      {!isNarrow && back === null && <PageLinks page="play" />}
      {example ? <ExampleHeading id={example} /> : back !== null && <SandboxBackLink back={back} />}
      <div className="head__space" />
      {(!isNarrow || back === null) && <RunName />}
      <RulesOff />
      <MakeFigureButton />
      {!isNarrow && (
        <MenuButton className="button button--plain" label={label} items={views}>
          {label}
        </MenuButton>
      )}
      <SearchButton />
      {!isNarrow && <LanguageButton />}
      <SandboxOverflowMenu />
    </HeaderFrame>
  );
}

const ExampleHeading = lazyComponent<{ id: string }>(
  async () => (await import('./ExampleHeading')).ExampleHeading,
  () => null,
);

/** Appears with the reader's first move in a run that can become a figure. The menu has it before that. */
function MakeFigureButton() {
  const store = useAppStore();
  const { label } = useTexts().actions.makeFigure;
  const isOffered = useAppState(
    ({ session: { run, trace } }) => canBecomeFigure(trace) && movesOf(run).some(({ isReaders }) => isReaders),
  );
  if (!isOffered) return null;
  return (
    <Button className="head__figure" onClick={() => store.showPanel('makeFigure')}>
      {label}
    </Button>
  );
}

/** A button that warns that rules are off and opens the rules panel. Its tooltip names the rules. */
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

/** The name of the recording, or of the protocol and the scenario. A new Raft cluster has no name. */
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
  const parts = [protocolOverrides?.name, name !== null && isChanged ? app.header.changed(name) : name].filter(Boolean);
  return parts.length === 0 ? null : <span className="head__run">{parts.join(' · ')}</span>;
}

/** Shows that this is a recording, with its file name. */
const RecordingBadge = lazyComponent<object>(
  async () => (await import('../../tools/recording/RecordingPane')).RecordingSourceBadge,
  () => null,
);
