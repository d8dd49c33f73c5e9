/** One sentence, one picture, four actions and a field to write. */
import type { ReactNode } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import {
  createLazyCache,
  DIALOG_TEXTS,
  EXPLANATION_TEXTS,
  SCENARIO_TEXTS,
  useLocalizedResource,
  useTexts,
} from '../../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { LoadBoundary } from '../../store/loading/LoadBoundary';
import { lazyComponent } from '../../store/loading/lazy-component';
import { protocolAddress, type SandboxOrigin, scenarioAddress } from '../../store/route';
import { BookmarkCaptionPane } from '../../tools/bookmarks/BookmarkCaptionPane';
import { BreakpointBar } from '../../tools/breakpoints/BreakpointBar';
import { TimelinePane, TimelinePicture } from '../../tools/TimelinePane';
import { Button, markOverflowingTextRef } from '../../ui';
import { OperationInput } from '../../views/client/ClientPane';
import { Inspector } from '../../views/inspector/Inspector';
import { BriefPlaybackControls } from '../../views/PlaybackControls';
import { ClusterActions, QuickActions, RestartButton } from '../../views/QuickActions';
import { StagePane, type StagePaneProps } from '../../views/StagePane';
import { LazyExplanationPane } from '../../views/why/LazyExplanationPane';
import { Drawers } from './Drawers';
import { isDared } from './dare-origin';
import { SandboxBackLink } from './SandboxBackLink';
import { ScenarioClimaxCaption } from './ScenarioClimaxCaption';
import { DrawerBox, ToolButtons, useTools } from './tools';

interface SandboxMainProps extends StagePaneProps {
  /** Where the sandbox was opened from. */
  readonly back: SandboxOrigin | null;
}

export function SandboxMain({ back, ...stage }: SandboxMainProps) {
  const recorded = useIsViewingRecording();
  return (
    <main className="sandbox">
      <div ref={markOverflowingTextRef} className="sandbox__caption">
        <BookmarkCaptionPane />
        <Task back={back} />
        <LazyExplanationPane brief showsQuestion namesSituation inWords={isDared(back)} />
      </div>
      <StagePane {...stage} />
      <div className="sandbox__actions">
        {recorded ? <Recording /> : <QuickActions {...stage} />}
        {back === null ? null : (
          <div className="sandbox__back">
            <SandboxBackLink back={back} />
          </div>
        )}
        {recorded ? null : <RestartButton />}
        <SelectionActions>
          {recorded ? null : <ClusterActions {...stage} />}
          {back === null && !recorded ? <Starts /> : null}
        </SelectionActions>
      </div>
    </main>
  );
}

/** One column, with the drawers at its end. The actions are in the footer. `children` stand beside the drawers' buttons. */
export function PhoneMain({ back, children, ...stage }: SandboxMainProps & { readonly children: ReactNode }) {
  const recorded = useIsViewingRecording();
  return (
    <main className="page__main">
      <StagePane {...stage} />
      <div className="why-cell">
        <BookmarkCaptionPane />
        <Task back={back} />
        <LazyExplanationPane brief linksToSteps namesSituation inWords={isDared(back)} />
      </div>
      <div className="sandbox__more">
        {recorded ? <Recording /> : <OperationInput />}
        {recorded ? null : <RestartButton />}
        {recorded ? null : <ClusterActions {...stage} />}
        <div className="sandbox__tools">
          <ToolButtons />
          {children}
        </div>
        <Drawers />
      </div>
    </main>
  );
}

const Dare = lazyComponent<object>(
  async (language) => (await Promise.all([import('./DareCaption'), EXPLANATION_TEXTS.load(language)]))[0].DareCaption,
  ({ children }) => <div className="moment">{children}</div>,
);

function Task({ back }: Pick<SandboxMainProps, 'back'>) {
  return isDared(back) ? <Dare /> : <ScenarioClimaxCaption back={back} />;
}

/** The details of a recording, and the way back. */
const Recording = lazyComponent<object>(
  async () => (await import('../../tools/recording/RecordingPane')).RecordingPane,
  ({ children }) => <section className="client">{children}</section>,
);

/** All that can be done to the selection, unless the inspector's drawer offers it. `children` stand in for it. */
function SelectionActions({ children }: { readonly children: ReactNode }) {
  const { open, toggle } = useTools();
  const isSelected = useAppState(({ view }) => view.selection !== null);
  return isSelected && !open.includes('inspector') ? <Inspector onDetails={() => toggle('inspector')} /> : children;
}

/** They make way for the buttons that restart servers. */
function Starts() {
  const isAnyDown = useFrameSelector(hasCrashedServer);
  return <LoadBoundary>{isAnyDown ? null : <StartLinks />}</LoadBoundary>;
}

const hasCrashedServer = ({ servers }: Frame): boolean => servers.some(({ status }) => status === 'crashed');

/** Where to begin, if not with the first scenarios of a protocol. */
const STARTS: Readonly<Record<string, readonly string[]>> = { raft: ['two-leaders', 'split-vote', 'figure-8'] };

const PLANS = createLazyCache(async (): Promise<Readonly<Record<string, readonly { readonly id: string }[]>>> => {
  return (await import('../../lessons/protocols')).SCENARIO_PLANS;
});

const modeOf = ({ options }: Frame): string => options.mode ?? '';

/** Links to starter scenarios. They render together with their names, to avoid a layout shift. */
function StartLinks() {
  const { few } = useTexts().app;
  const names: Readonly<Record<string, string>> = useTexts(SCENARIO_TEXTS);
  const protocol = useAppState(({ session }) => session.trace.kit.id);
  const scenario = useAppState(({ session }) => session.scenario);
  const plans = useLocalizedResource(STARTS[protocol] === undefined ? PLANS : null).data?.[protocol] ?? [];
  const all = plans.map(({ id }) => `${protocol}/${id}`);
  // Choosing one of these protocols opens its first scenario.
  const hasArrived = scenario === null || scenario === all[0];
  // A cluster that decides only one value needs a link to another.
  const mode = useFrameSelector(modeOf);
  const words = useLocalizedResource(mode === '' ? null : DIALOG_TEXTS).data?.app.clients;
  const usual = words?.inVain[mode] === undefined ? null : words.usual;
  const starts = STARTS[protocol] ?? all.filter((id) => id !== scenario).slice(0, usual === null ? 2 : 1);
  if (!hasArrived || starts.length === 0) return null;
  return (
    <nav className="sandbox__starts" aria-label={few.starts}>
      <h2>{few.starts}</h2>
      {starts.map((id) => (
        <a key={id} href={scenarioAddress(id)}>
          {names[id]}
        </a>
      ))}
      {usual === null ? null : <a href={`${protocolAddress(protocol)}&servers=5`}>{usual}</a>}
    </nav>
  );
}

interface TimeBarProps {
  readonly hasTimeline: boolean;
  /** At the end of the controls. */
  readonly children: ReactNode;
}

/** One row with play, the speed and the scrubber; or the timeline with all controls. */
export function TimeBar({ hasTimeline, children }: TimeBarProps) {
  const store = useAppStore();
  const { app, actions, protocolOverrides } = useTexts();
  if (hasTimeline)
    return (
      <DrawerBox tool="timeline">
        <TimelinePane>{children}</TimelinePane>
      </DrawerBox>
    );
  return (
    <section className="time sandbox__time" aria-label={app.regions.time}>
      <BreakpointBar />
      <BriefPlaybackControls />
      <TimelinePicture compact />
      {protocolOverrides === undefined ? (
        <Button aria-haspopup="dialog" onClick={() => store.showPanel('ask')}>
          {actions.ask.label}
        </Button>
      ) : null}
      {children}
    </section>
  );
}
