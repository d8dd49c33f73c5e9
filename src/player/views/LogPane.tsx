import { useCallback, useRef } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import type { AnyRun, RunConfig } from '../../engine/sim';
import { LogTable } from '../../picture/logs/LogTable';
import { longestLogIndex } from '../../picture/logs/log-table-layout';
import { useSize } from '../../ui';
import { useDecisionToShow } from '../hooks/useDecisionToShow';
import { usePageLayout } from '../layout/layout-hooks';
import { useAppState, useAppStore, useSettledFrame } from '../store';
import { logPaneHeight } from './log-pane-height';

/** A run that begins with logs, such as Figure 7, is about their terms. They get a column each, and one for the next entry. */
function columnsOfGivenLogs(run: AnyRun): number {
  const given = (run.config as Partial<RunConfig>).initial ?? [];
  return Math.max(0, ...given.map(({ log }) => log.length + 1));
}

/** The stage shows the last commands. Here a long log shows so many entries, if need be only their terms. */
const LONG_LOG_COLUMNS = 10;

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
  const minColumns = Math.max(given, Math.min(longestLogIndex(frame) + 1, LONG_LOG_COLUMNS));
  const decision = useDecisionToShow(frame);
  const select = useCallback((id: ServerId) => store.select({ type: 'server', id }), [store]);
  const compact = form === 'narrow';
  const height = size?.height ?? 0;
  return (
    <div className="log-pane">
      <div ref={box} className="log-pane__box" style={{ height: logPaneHeight(frame.servers.length, compact) }}>
        {size === null || size.width === 0 || height === 0 ? null : (
          <LogTable
            frame={frame}
            trace={trace}
            selected={selected}
            onSelect={select}
            width={size.width}
            height={height}
            compact={compact}
            minColumns={minColumns}
            decision={decision}
          />
        )}
      </div>
    </div>
  );
}
