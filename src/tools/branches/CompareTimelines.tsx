import { useRef, useState } from 'react';
import type { Microseconds } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import type { FrameSource } from '../../picture/stage/stage-types';
import { Timeline } from '../../picture/timeline/Timeline';
import { type TimeAxis, type TimeWindow, timeToX } from '../../picture/timeline/time-axis';
import type { TimelineLayout } from '../../picture/timeline/timeline-lanes';
import { initialTimeWindow, timeWindowSpanForRate } from '../../picture/timeline/timeline-lanes';
import { useAppState, useAppStore } from '../../store';
import { useSize } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { TimelineLoopRange } from '../breakpoints/TimelineLoopRange';
import { type ComparedBranch, useBranchOrder, useComparedBranch, useDivergence } from './compared-branch';
import { useBranchName } from './useBranchName';
import './branches.css';

/** The timelines of two branches, with the same time range and one play head. */
export function CompareTimelines() {
  const compared = useComparedBranch();
  return compared === null ? null : <Both compared={compared} />;
}

function Both({ compared }: { readonly compared: ComparedBranch }) {
  const store = useAppStore();
  const nameOf = useBranchName();
  const trace = useAppState((state) => state.session.trace);
  const current = useAppState((state) => state.session.current);
  const rate = useAppState((state) => state.playback.rate);
  const [window, setWindow] = useState(() => initialTimeWindow(store.time(), timeWindowSpanForRate(rate)));
  const { found } = useDivergence(trace, compared);
  const shared = { window, onWindow: setWindow, rate, difference: found?.at ?? null };
  const [first, second] = useBranchOrder()(
    <Half {...shared} trace={trace} source={store.frames} name={nameOf(current)} />,
    <Half {...shared} trace={compared.trace} source={compared.source} name={nameOf(compared.branch)} />,
  );
  return (
    <div className="beside-times">
      {first}
      {second}
    </div>
  );
}

interface HalfProps {
  readonly trace: Trace;
  readonly source: FrameSource;
  readonly name: string;
  readonly rate: number;
  readonly window: TimeWindow;
  readonly onWindow: (window: TimeWindow) => void;
  /** When the branches diverge, or null if no difference has been found. */
  readonly difference: Microseconds | null;
}

function Half({ trace, source, name, difference, ...window }: HalfProps) {
  const store = useAppStore();
  const { form } = usePageLayout();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const compact = form === 'narrow';
  const height = compact ? 64 : (size?.height ?? 0);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms.
    <div ref={box} className="beside-times__half" role="group" aria-label={name}>
      {height === 0 ? null : (
        <Timeline
          trace={trace}
          source={source}
          {...window}
          onSeek={(time) => store.seek(time)}
          height={height}
          compact={compact}
          overlay={(axis, layout) => (
            <>
              <TimelineLoopRange axis={axis} layout={layout} />
              {difference === null ? null : <DifferenceMark at={difference} axis={axis} layout={layout} />}
            </>
          )}
        />
      )}
    </div>
  );
}

interface MarkProps {
  readonly at: Microseconds;
  readonly axis: TimeAxis;
  readonly layout: TimelineLayout;
}

/** Marks where the branches diverge. */
function DifferenceMark({ at, axis, layout }: MarkProps) {
  if (at < axis.from || at > axis.to) return null;
  const x = Math.round(timeToX(axis, at)) + 0.5;
  const isLate = x > (axis.left + axis.right) / 2;
  return (
    <svg className="beside-mark" width={layout.width} height={layout.height} aria-hidden="true">
      <path className="beside-mark__line" d={`M${x} 0V${layout.scrubber}`} />
      <text className="beside-mark__name" x={isLate ? x - 6 : x + 6} y={10} textAnchor={isLate ? 'end' : 'start'}>
        ≠
      </text>
    </svg>
  );
}
