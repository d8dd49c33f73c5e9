import { type ReactNode, useEffect, useRef } from 'react';
import { type TimeAxis, timeToX } from '../../picture/timeline/time-axis';
import { useAppStore } from '../../store';
import { useLatest } from '../../ui/useLatest';

interface PastProps {
  /** The y coordinate of each lane's center, in pixels. */
  readonly lanes: readonly number[];
  readonly axis: TimeAxis;
  readonly names: readonly string[];
  readonly children: ReactNode;
}

/** Draws labeled lanes and reveals their content up to the play head. */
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

/**
 * Hides everything to the right of the play head. It slides a clipping window one way and its content the other way,
 * which needs no repaint.
 */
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
 * Calls `move` with the play head's position in pixels, now and whenever it changes. This bypasses React because the
 * position changes constantly.
 */
function usePlayheadPosition(axis: TimeAxis, move: (x: number) => void): void {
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

/** Draws the play head as a vertical line that ends in a circle of radius `r`. */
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
