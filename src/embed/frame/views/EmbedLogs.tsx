import { useRef } from 'react';
import { LogTable } from '../../../picture/logs/LogTable';
import { useAppState, useAppStore, useSettledFrame } from '../../../store';
import { useSize } from '../../../ui';
import { minMobileLogHeight, mobileLogHeight } from '../../../views/log-pane-height';
import { useDecisionToShow } from './useDecisionToShow';

/** The logs of all the servers, at the embed's full width. The rows shrink if several views share a short frame. */
export function EmbedLogs() {
  const store = useAppStore();
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box) ?? { width: 0, height: 0 };
  const frame = useSettledFrame();
  const trace = useAppState(({ session }) => session.trace);
  const selected = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const decision = useDecisionToShow(frame);
  const servers = frame.servers.length;
  return (
    <div
      ref={box}
      className="embed__logs"
      style={{ height: mobileLogHeight(servers), minHeight: minMobileLogHeight(servers) }}
    >
      {width === 0 ? null : (
        <LogTable
          frame={frame}
          trace={trace}
          selected={selected}
          onSelect={(id) => store.select({ type: 'server', id })}
          width={width}
          height={height}
          compact
          decision={decision}
        />
      )}
    </div>
  );
}
