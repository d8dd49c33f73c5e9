import { type TimeAxis, timeToX } from '../../picture/timeline/time-axis';
import type { TimelineLayout } from '../../picture/timeline/timeline-lanes';
import { useAppState } from '../../store';
import './time.css';

export interface TimelineLoopRangeProps {
  readonly axis: TimeAxis;
  readonly layout: TimelineLayout;
}

export function TimelineLoopRange({ axis, layout }: TimelineLoopRangeProps) {
  const loop = useAppState((state) => state.playback.loop);
  if (loop === null) return null;
  const within = (time: number) => Math.min(axis.right, Math.max(axis.left, timeToX(axis, time)));
  const left = within(loop.from);
  const right = loop.to === null ? left : within(loop.to);
  const isSeen = (time: number | null) => time !== null && time >= axis.from && time <= axis.to;
  const { scrubber } = layout;
  return (
    <svg className="loop-band" width={layout.width} height={layout.height} aria-hidden="true">
      {right > left ? <rect x={left} y={2} width={right - left} height={scrubber} /> : null}
      {isSeen(loop.from) ? <path d={`M${left + 5} 2H${left}V${scrubber}H${left + 5}`} /> : null}
      {isSeen(loop.to) ? <path d={`M${right - 5} 2H${right}V${scrubber}H${right - 5}`} /> : null}
    </svg>
  );
}
