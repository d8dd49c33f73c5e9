import { useCallback, useRef } from 'react';
import type { ServerId } from '../engine/cluster-model';
import type { AnyRun, RunConfig } from '../engine/sim';
import { LogTable } from '../picture/logs/LogTable';
import { longestLogIndex } from '../picture/logs/log-table-layout';
import { useAppState, useAppStore, useSettledFrame } from '../store';
import { useSize } from '../ui';
import { usePageLayout } from './layout/layout-hooks';
import { logPaneHeight } from './log-pane-height';
import { useDecisionToShow } from './useDecisionToShow';

/**
 * The columns for a run that begins with logs, such as Figure 7: one for each entry, and one for the next. Such a run
 * is about terms, so all entries should be visible.
 */
function columnsOfGivenLogs(run: AnyRun): number {
  const given = (run.config as Partial<RunConfig>).initial ?? [];
  return Math.max(0, ...given.map(({ log }) => log.length + 1));
}

/** The entries per line of a long log. To fit them, cells may show only terms: the stage shows the latest commands. */
const LONG_LOG_COLUMNS = 13;

/** The logs of all servers; redrawn on events. */
export function LogPane() {
  const store = useAppStore();
  const { form } = usePageLayout();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const frame = useSettledFrame();
  const trace = useAppState(({ session }) => session.trace);
  const selected = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const given = useAppState(({ session }) => columnsOfGivenLogs(session.run));
  const decision = useDecisionToShow(frame);
  const select = useCallback((id: ServerId) => store.select({ type: 'server', id }), [store]);
  const compact = form === 'narrow';
  const height = logPaneHeight(frame.servers.length, compact);
  // Further lines have no title.
  const lines = 1 + Math.max(0, Math.floor(((size?.height ?? 0) - height) / logPaneHeight(frame.servers.length, true)));
  const minColumns = Math.max(given, Math.min(Math.ceil((longestLogIndex(frame) + 1) / lines), LONG_LOG_COLUMNS));
  return (
    <div className="log-pane">
      <div ref={box} className="log-pane__box" style={{ height }}>
        {size === null || size.width === 0 || size.height === 0 ? null : (
          <LogTable
            frame={frame}
            trace={trace}
            selected={selected}
            onSelect={select}
            width={size.width}
            height={height}
            compact={compact}
            lines={lines}
            minColumns={minColumns}
            decision={decision}
          />
        )}
      </div>
    </div>
  );
}
