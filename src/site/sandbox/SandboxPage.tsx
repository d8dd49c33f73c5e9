import '../../views/layout/panes.css';
import './narrow.css';
import './sandbox.css';
import './task-bar.css';
import '../../views/client/operations.css';
import { type ReactNode, useCallback, useEffect, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { useTexts } from '../../i18n';
import type { Arrangement } from '../../picture/stage/stage-view';
import { pictureOfRun } from '../../steps/step-stage';
import {
  type AppState,
  isComparingBranches,
  type OpenedLogReport,
  useAppState,
  useAppStore,
  useFrameSelector,
} from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { ChapterLink, SandboxOrigin } from '../../store/route';
import { hasBreakpointsOrLoop } from '../../tools/breakpoints/BreakpointBar';
import { isModalPanel } from '../../tools/panels/is-modal-panel';
import { TimelinePane } from '../../tools/TimelinePane';
import { Button } from '../../ui';
import {
  layoutClassNames,
  PageLayoutProvider,
  useFooterHeightCssVariable,
  useMeasuredPageLayout,
  usePageLayout,
} from '../../views/layout/layout-hooks';
import { MobileToolbar } from '../../views/MobileToolbar';
import { SelectionActionBar } from '../../views/SelectionActionBar';
import type { StageContextMenuState } from '../../views/StageContextMenu';
import type { StagePaneProps } from '../../views/StagePane';
import { PlayerOverlays } from '../overlays/PlayerOverlays';
import { ChapterSandbox } from './ChapterSandbox';
import type { ChapterSandboxSettings } from './chapter-sandbox-settings';
import { Drawers, useSideTools } from './Drawers';
import { isDared } from './dare-origin';
import { LazySandboxTaskBanner } from './LazySandboxTaskBanner';
import { SandboxHeader } from './SandboxHeader';
import { PhoneMain, SandboxMain, TimeBar } from './SandboxMain';
import { originHasTask } from './ScenarioClimaxCaption';
import { ToolsProvider, useTools } from './tools';
import { useCommandShortcuts } from './useCommandShortcuts';

/** The sandbox. `back`: the cue, challenge or task from which it was opened. */
export function SandboxPage({ back }: { readonly back: SandboxOrigin | null }) {
  const store = useAppStore();
  useEffect(() => {
    const keeping = import('../../tools/branches/saved-branches').then(
      ({ persistBranches }) => persistBranches(store),
      () => undefined,
    );
    return () => void keeping.then((end) => end?.());
  }, [store]);
  return (
    <ToolsProvider startsClosed={isOfChapter(back)}>
      <Workbench back={back} />
    </ToolsProvider>
  );
}

const isOfChapter = (back: SandboxOrigin | null): back is ChapterLink => back !== null && 'chapter' in back;

const IN_WORDS: ChapterSandboxSettings = { view: { arrangement: 'ring', without: ['keys'], expectsClient: true } };

function Workbench({ back }: { readonly back: SandboxOrigin | null }) {
  const layout = useMeasuredPageLayout();
  const store = useAppStore();
  // Whoever has opened the timeline steps through time by hand, and may want several actions at one instant.
  const playsOutcomes = !useTools().open.includes('timeline') || layout.form === 'narrow';
  useEffect(() => {
    store.showOutcomes(playsOutcomes);
    return () => store.showOutcomes(false);
  }, [store, playsOutcomes]);
  useCommandShortcuts();
  const panes = (taken: ChapterSandboxSettings | null) => <Panes back={back} taken={taken} />;
  return (
    <PageLayoutProvider value={layout}>
      {isDared(back) ? (
        panes(IN_WORDS)
      ) : isOfChapter(back) ? (
        <ChapterSandbox back={back}>{panes}</ChapterSandbox>
      ) : (
        panes(null)
      )}
    </PageLayoutProvider>
  );
}

/** Free play begins with an election, which a ring shows best. A run that is about its logs has them in rows. */
function usualArrangement({ session: { run, scenario } }: AppState, back: SandboxOrigin | null): Arrangement {
  const isFreePlay = scenario === null && back === null && !('initial' in run.config && run.config.initial);
  return isFreePlay ? 'ring' : pictureOfRun(run).arrangement;
}

interface PanesProps {
  readonly back: SandboxOrigin | null;
  /** The view of the chapter that the cluster was taken over from. */
  readonly taken: ChapterSandboxSettings | null;
}

/** Narrower windows have no room for text, stage and drawers side by side. */
const THREE_COLUMNS_PX = 1000;

function Panes({ back, taken }: PanesProps) {
  const { form, width } = usePageLayout();
  const [menu, setMenu] = useState<StageContextMenuState | null>(null);
  const [cutting, setCutting] = useState(false);
  const kit = useAppState(({ session }) => session.trace.kit);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another protocol begins with its own task, not with a line to draw.
  useEffect(() => setCutting(false), [kit]);
  const recorded = useIsViewingRecording();
  const isComparing = useAppState(isComparingBranches);
  const { open } = useTools();
  const hasDrawers = useSideTools().length > 0 && !isComparing;
  const foot = useFooterHeightCssVariable();
  const narrow = form === 'narrow';
  const hasToolbar = narrow && !isComparing && !recorded;
  const hasTimeline = !narrow && (isComparing || open.includes('timeline'));
  const isDiagram = open.includes('diagram');
  const task = back !== null && 'task' in back ? back.task : null;
  const [chosen, setArrangement] = useState<Arrangement | null>(null);
  const usual = useAppState((state) => usualArrangement(state, back));
  const arrangement = chosen ?? taken?.view.arrangement ?? usual;
  const isFromChapter = taken !== null && isOfChapter(back);
  const parts = {
    'page--taken': isFromChapter,
    'page--task': task !== null,
    'page--drawers': hasDrawers,
    'page--timeline': hasTimeline,
    'page--diagram': isDiagram,
    'page--stacked': !narrow && hasDrawers && (isDiagram || width < THREE_COLUMNS_PX),
    'page--beside': isComparing,
    'page--strip': hasToolbar,
    'page--asked': originHasTask(back) || isDared(back),
  };
  const stage: StagePaneProps = {
    cutting,
    onCutting: setCutting,
    onMenu: setMenu,
    view: { expectsClient: taken === null && !recorded, ...taken?.view, arrangement },
  };
  const arrange = <ArrangeButton arrangement={arrangement} onArrange={setArrangement} />;
  return (
    <PageBox parts={parts}>
      <SandboxHeader back={narrow || isComparing ? back : null} isFromChapter={isFromChapter} />
      {task === null ? null : <LazySandboxTaskBanner id={task} />}
      {isComparing ? (
        <main className="page__main">
          <ComparePane />
        </main>
      ) : narrow ? (
        <PhoneMain {...stage} back={back}>
          {arrange}
        </PhoneMain>
      ) : (
        <SandboxMain {...stage} back={back} />
      )}
      {narrow || isComparing ? null : <Drawers />}
      <footer ref={foot} className="page__foot">
        {hasToolbar ? (
          <UnlessSelected>
            <MobileToolbar cutting={cutting} onCutting={setCutting} />
          </UnlessSelected>
        ) : null}
        {narrow ? <SelectionActionBar /> : null}
        {narrow || isComparing ? <TimelinePane /> : <TimeBar hasTimeline={hasTimeline}>{arrange}</TimeBar>}
      </footer>
      <PlayerOverlays menu={menu} onMenu={setMenu} onCutting={setCutting} />
      <LogReport />
    </PageBox>
  );
}

interface ArrangeButtonProps {
  readonly arrangement: Arrangement;
  readonly onArrange: (arrangement: Arrangement) => void;
}

function ArrangeButton({ arrangement, onArrange }: ArrangeButtonProps) {
  const other = arrangement === 'ring' ? 'rows' : 'ring';
  return <Button onClick={() => onArrange(other)}>{useTexts().app.few.arrange[other]}</Button>;
}

const useIsSelected = () => useAppState((state) => state.view.selection !== null);

interface PageBoxProps {
  /** The page's modifier classes, and whether each applies. */
  readonly parts: Readonly<Record<string, boolean>>;
  readonly children: ReactNode;
}

/** Subscribes to the state that a tap changes, so that the panes inside need not re-render. */
function PageBox({ parts, children }: PageBoxProps) {
  const layout = usePageLayout();
  const isSelected = useIsSelected();
  // Classes instead of `:has`, which the browser would re-evaluate on each change.
  const names = Object.entries({
    ...parts,
    'page--off': useFrameSelector(useCallback((frame: Frame) => frame.options.off.length > 0, [])),
    'page--watch': useAppState(hasBreakpointsOrLoop),
    'page--strip': isSelected || parts['page--strip'],
    'page--panel': useAppState((state) => state.view.panel !== null),
    'page--sheet': useAppState(({ view: { panel } }) => panel !== null && !isModalPanel(panel)),
  }).flatMap(([name, isThere]) => (isThere ? [name] : []));
  return <div className={[layoutClassNames(layout), ...names].join(' ')}>{children}</div>;
}

function UnlessSelected({ children }: { readonly children: ReactNode }) {
  return useIsSelected() ? null : children;
}

/** Two branches side by side. */
const ComparePane = lazyComponent<object>(
  async () => (await import('../../tools/branches/ComparePane')).ComparePane,
  ({ children }) => <section className="beside-pane">{children}</section>,
);

const Found = lazyComponent<{ readonly opened: OpenedLogReport }>(
  async () => (await import('../../tools/log-report/LogReportDialog')).LogReportDialog,
  () => null,
);

/** The report on log files, loaded when first needed. */
function LogReport() {
  const opened = useAppState((state) => state.view.report);
  return opened?.isOpen ? <Found opened={opened} /> : null;
}
