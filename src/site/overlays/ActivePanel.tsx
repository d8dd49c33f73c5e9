import '../../views/layout/panels.css';
import { type ReactNode, useEffect, useState } from 'react';
import { DIALOG_TEXTS, EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { StageLegend } from '../../picture/legend/StageLegend';
import { TimelineLegend } from '../../picture/timeline/TimelineParts';
import { LazyAddRunToLecture } from '../../presenting/lazy-lecture-components';
import { commandSuitsProtocol, type PanelId, UI_COMMAND_REGISTRY, useAppState, useAppStore } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { lazyComponent } from '../../store/loading/lazy-component';
import { BookmarksPanel } from '../../tools/bookmarks/BookmarksPanel';
import { BranchesPanel } from '../../tools/branches/BranchesPanel';
import { BreakpointsPanel } from '../../tools/breakpoints/BreakpointsPanel';
import { RuleThatActed } from '../../tools/compare/RuleThatActed';
import { ClientPanel } from '../../tools/panels/ClientPanel';
import { ClockAndDiskPanel } from '../../tools/panels/ClockAndDiskPanel';
import { GoToTimePanel } from '../../tools/panels/GoToTimePanel';
import { HelpPanel } from '../../tools/panels/HelpPanel';
import { MembersPanel } from '../../tools/panels/MembersPanel';
import { NewClusterPanel } from '../../tools/panels/NewClusterPanel';
import { OpenRunPanel } from '../../tools/panels/OpenRunPanel';
import { PartitionPanel } from '../../tools/panels/PartitionPanel';
import { isModalPanel } from '../../tools/panels/panel-placement';
import { RulesPanel } from '../../tools/panels/RulesPanel';
import { SafetyPanel } from '../../tools/panels/SafetyPanel';
import { ScenariosPanel } from '../../tools/panels/ScenariosPanel';
import { SettingsPanel } from '../../tools/panels/SettingsPanel';
import { TimingPanel } from '../../tools/panels/TimingPanel';
import { TraceFormatPanel } from '../../tools/recording/TraceFormatPanel';
import { Dialog, SideSheet } from '../../ui';
import { Inspector } from '../../views/inspector/Inspector';
import type { AnswerPaneProps } from '../../views/why/AnswerPane';
import { LazyExplanationPane } from '../../views/why/LazyExplanationPane';
import { SharePanel } from './SharePanel';

export interface ActivePanelProps {
  readonly onClose: () => void;
}

/** Renders the open panel, as a modal dialog or as a side sheet that leaves the cluster usable. */
export function ActivePanel({ onClose }: ActivePanelProps) {
  const store = useAppStore();
  const { app } = useTexts();
  const { panels } = useTexts(DIALOG_TEXTS).app;
  const panel = useAppState((state) => state.view.panel);
  const server = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : 0));
  const task = useAppState(({ view }) => view.task);
  const kit = useAppState(({ session }) => session.trace.kit);
  const isRecorded = useIsViewingRecording();
  const cluster = useClusterNumber();
  const command = UI_COMMAND_REGISTRY.find((one) => one.panel === panel);
  const acts = command !== undefined && command.acts.length > 0;
  const isIdle = acts && (isRecorded || !commandSuitsProtocol(command, kit));
  useEffect(() => {
    if (isIdle) store.showPanel(null);
  }, [isIdle, store]);
  // The search panel (`palette`) is rendered by the page's header instead.
  if (panel === null || panel === 'palette' || isIdle) return null;
  const title = panel === 'machine' ? panels.machine(server) : panel === 'why' ? app.regions.why : panels[panel];
  const frame = { title, closeLabel: app.close, onClose };
  // The key resets the form for a new cluster, which may not have the server or network link that was selected.
  const body = <Content key={acts ? `${panel} ${cluster}` : panel} panel={panel} onClose={onClose} />;
  if (isModalPanel(panel)) {
    return (
      <Dialog {...frame} shape="wide">
        {body}
      </Dialog>
    );
  }
  return (
    <SideSheet {...frame} isReadWhole={panel === 'why'}>
      {task === null ? null : <p className="sheet__task">{task}</p>}
      {body}
    </SideSheet>
  );
}

/** A number that changes with each newly opened cluster, but not with actions on it. */
function useClusterNumber(): number {
  const { config } = useAppState(({ session }) => session.run);
  const [last, setLast] = useState({ config, number: 0 });
  if (last.config !== config) setLast({ config, number: last.number + 1 });
  return last.number;
}

interface ContentProps extends ActivePanelProps {
  readonly panel: Exclude<PanelId, 'palette'>;
}

function Content({ panel, onClose }: ContentProps): ReactNode {
  const { stage, protocolOverrides } = useTexts();
  const all = useTexts(DIALOG_TEXTS).legend;
  const kit = useAppState(({ session }) => session.trace.kit);
  const legend = {
    ...all,
    ...(!kit.roles.includes('precandidate') && { lanePrecandidate: '' }),
    ...(kit.refusal === undefined && { calledOff: '' }),
  };
  switch (panel) {
    case 'inspector':
      return (
        <>
          <Inspector />
          <LazyExplanationPane />
        </>
      );
    case 'why':
      return <LazyAnswerPane Offer={RuleThatActed} />;
    case 'safety':
      return <SafetyPanel />;
    case 'ask':
      return <LazyAskPanel />;
    case 'legend':
      return (
        <div className="legend">
          <StageLegend texts={{ ...stage, legend }} examples={protocolOverrides?.examples?.(kit)} />
          <TimelineLegend />
        </div>
      );
    case 'help':
      return <HelpPanel />;
    case 'partition':
      return <PartitionPanel onClose={onClose} />;
    case 'machine':
      return <ClockAndDiskPanel />;
    case 'timing':
      return <TimingPanel />;
    case 'stops':
      return <BreakpointsPanel />;
    case 'write':
      return <ClientPanel />;
    case 'members':
      return <MembersPanel />;
    case 'rules':
      return <RulesPanel onClose={onClose} />;
    case 'scenarios':
      return <ScenariosPanel onClose={onClose} />;
    case 'branches':
      return <BranchesPanel />;
    case 'bookmarks':
      return <BookmarksPanel />;
    case 'addToLecture':
      return <LazyAddRunToLecture onClose={onClose} />;
    case 'settings':
      return <SettingsPanel />;
    case 'newCluster':
      return <NewClusterPanel onClose={onClose} />;
    case 'share':
      return <SharePanel />;
    case 'makeFigure':
      return <LazyMakeFigurePanel />;
    case 'open':
      return <OpenRunPanel onClose={onClose} />;
    case 'traceFormat':
      return <TraceFormatPanel onClose={onClose} />;
    case 'goTo':
      return <GoToTimePanel onClose={onClose} />;
  }
}

const LazyAnswerPane = lazyComponent<AnswerPaneProps>(
  async (language) =>
    (await Promise.all([import('../../views/why/AnswerPane'), EXPLANATION_TEXTS.load(language)]))[0].AnswerPane,
);

/** Lazy, because it imports the search that answers questions about logs. */
const LazyAskPanel = lazyComponent<object>(async () => (await import('./AskPanel')).AskPanel);

/** Lazy, because it imports the scenario compiler. */
const LazyMakeFigurePanel = lazyComponent<object>(async () => (await import('./MakeFigurePanel')).MakeFigurePanel);
