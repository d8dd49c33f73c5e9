import type { EmbedView } from '../../../engine/share/embed-options';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { useAppState } from '../../../store';
import { type LazyPlaceholder, lazyComponent } from '../../../store/loading/lazy-component';
import { InteractiveEmbedCluster } from './EmbedCluster';
import { type EmbedPane, EmbedViewPane } from './EmbedViewPane';
import { logsHeight, minViewHeight } from './view-layout';

/** A placeholder that reserves a view's height while the view loads. */
const ViewPlaceholder: LazyPlaceholder<{ readonly height: number }> = ({ height, children }) => (
  <div className="embed__logs" style={{ height }}>
    {children}
  </div>
);

const Logs = lazyComponent(async () => (await import('./EmbedLogs')).EmbedLogs, ViewPlaceholder);
const Sequence = lazyComponent<object>(async () => (await import('../../../tools/sequence/SequenceRows')).SequenceView);
const Fold = lazyComponent(
  async () => (await import('./StackOrTabs')).StackOrTabs,
  ({ className, children }) => <div className={className}>{children}</div>,
);
const OtherView = lazyComponent(async () => (await import('./LazyEmbedView')).LazyEmbedView, ViewPlaceholder);

interface ViewsProps {
  readonly views: readonly EmbedView[];
  /** Whether the frame is too short to stack all the views. */
  readonly folded: boolean;
}

/** The views outside the main stage, such as the inspector. In a very small frame, the cluster becomes one of them. */
export function EmbedViews({ views, folded }: ViewsProps) {
  const texts = useTexts(EMBED_TEXTS);
  const { regions } = useTexts().app;
  const servers = useAppState((state) => state.session.run.config.servers);
  const labels: Readonly<Record<EmbedView, string>> = {
    cluster: texts.cluster,
    log: texts.logs,
    sequence: texts.sequence,
    spacetime: texts.spacetime,
    inspector: regions.inspector,
    why: texts.why,
    clients: texts.clients,
    safety: texts.safety,
  };
  const nodeOf = (view: EmbedView, height: number) => {
    if (view === 'cluster') return <InteractiveEmbedCluster key={view} />;
    if (view === 'log') return <Logs key={view} height={height} />;
    if (view === 'sequence') return <Sequence key={view} />;
    return <OtherView key={view} view={view} height={height} />;
  };
  const panes = views.map((view): EmbedPane => {
    const height = minViewHeight(view, servers);
    const least = view === 'log' ? logsHeight(servers, 20) : undefined;
    return { id: view, label: labels[view], node: nodeOf(view, height), height, least };
  });
  if (folded) return <Fold className="embed__views" panes={panes} />;
  return (
    <div className="embed__views">
      {panes.map((pane) => (
        <EmbedViewPane key={pane.id} {...pane} />
      ))}
    </div>
  );
}
