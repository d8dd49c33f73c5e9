import { type ReactNode, useEffect, useRef } from 'react';
import { type TimeAxis, timeToX } from '../../picture/timeline/time-axis';
import { useAppStore } from '../../store';
import { useLatest } from '../../ui/useLatest';

interface PastProps {
  /** The centre of each lane, in pixels. */
  readonly lanes: readonly number[];
  readonly axis: TimeAxis;
  readonly names: readonly string[];
  readonly children: ReactNode;
}

/** Lanes with their names. What is in them is revealed up to the play head. */
export function LanesUpToPlayhead({ names, lanes, axis, children }: PastProps) {
  return (
    <>
      {lanes.map((y, i) => (
        <g key={y}>
          <text className="story-line__name" x={axis.left - 12} y={y + 4}>
            {names[i]}
          </text>
          <path className="story-line__blank" d={`M${axis.left} ${y}H${axis.right}`} />
        </g>
      ))}
      <UpToPlayhead axis={axis}>{children}</UpToPlayhead>
    </>
  );
}

/** Hides what is right of the play head. A window slides, and its content slides back: that needs no repaint. */
function UpToPlayhead({ axis, children }: Pick<PastProps, 'axis' | 'children'>) {
  const frame = useRef<SVGGElement>(null);
  const content = useRef<SVGGElement>(null);
  usePlayheadPosition(axis, (x) => {
    frame.current?.setAttribute('transform', `translate(${x - axis.right} 0)`);
    content.current?.setAttribute('transform', `translate(${axis.right - x} 0)`);
  });
  return (
    <g ref={frame} transform={`translate(${-axis.right} 0)`}>
      <svg width={axis.right} aria-hidden="true">
        <g ref={content}>{children}</g>
      </svg>
    </g>
  );
}

/**
 * Calls back with the play head's position in pixels, now and when it changes; outside React because it changes
 * constantly.
 */
export function usePlayheadPosition(axis: TimeAxis, move: (x: number) => void): void {
  const store = useAppStore();
  const latest = useLatest(move);
  useEffect(() => {
    let shown: number | null = null;
    const show = () => {
      const x = Math.round(Math.min(axis.right, Math.max(axis.left, timeToX(axis, store.time()))));
      if (x !== shown) latest.current(x);
      shown = x;
    };
    show();
    return store.subscribeTime(show);
  }, [axis, store]);
}

interface HeadProps {
  readonly axis: TimeAxis;
  readonly top: number;
  readonly y: number;
  /** The radius of the handle, in pixels. */
  readonly r: number;
}

/** The play head: a vertical line with a handle on the bar. */
export function PlayheadHandle({ axis, top, y, r }: HeadProps) {
  const head = useRef<SVGGElement>(null);
  usePlayheadPosition(axis, (x) => head.current?.setAttribute('transform', `translate(${x} 0)`));
  return (
    <g ref={head} className="story-line__head">
      <path d={`M0 ${top}V${y}`} />
      <circle cy={y} r={r} />
    </g>
  );
}
