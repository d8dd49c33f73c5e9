import { useRef } from 'react';
import type { Frame } from '../../engine/trace/frame';
import { LogTable } from '../../picture/logs/LogTable';
import { useSize } from '../../ui';
import { useShownDecision } from '../hooks/useShownDecision';
import { useAppStore, useFrame, useStore } from '../store';
import { mentionsInCaption } from '../texts/caption-mentions';
import { minReadableLogHeight } from '../views/log-height';
import { useHighlightedSentence, useIsAsking } from './lecture-hooks';

const wholeFrame = (frame: Frame): Frame => frame;

/** The logs of all servers, loaded after the stage. */
export function SlideLogs() {
  const store = useAppStore();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const frame = useFrame(wholeFrame);
  const selected = useStore(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const isAsking = useIsAsking();
  const decision = useShownDecision(frame, mentionsInCaption(useHighlightedSentence()).servers);
  return (
    <div ref={box} className="slide__logs">
      {/* Cut off, they would tell something else. */}
      {size === null || size.height < minReadableLogHeight(frame.servers.length) ? null : (
        <LogTable
          frame={frame}
          selected={selected}
          onSelect={(id) => store.select({ type: 'server', id })}
          width={size.width}
          height={size.height}
          decision={isAsking ? undefined : decision}
        />
      )}
    </div>
  );
}
