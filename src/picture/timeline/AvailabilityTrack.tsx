import './availability.css';
import type { AvailabilityPeriod } from '../../engine/trace/trace-types';
import { termColorClassName } from '../primitives/canvas-styles';
import { type TimeAxis, timeToX } from './time-axis';

interface AvailabilityTrackProps {
  readonly periods: readonly AvailabilityPeriod[];
  readonly axis: TimeAxis;
  readonly y: number;
  /** Where the last period ends, if that's before the end of the axis. */
  readonly until?: number;
}

/** Even a brief outage leaves a gap this many pixels wide, so that two terms never touch. */
const MIN_GAP = 3;

/** A scrubber's track as in Figure 5 of the paper: solid in a term's color while its leader can commit, else dotted. */
export function AvailabilityTrack({ periods, axis, y, until = axis.to }: AvailabilityTrackProps) {
  const paths = new Map<string, string>();
  const end = timeToX(axis, Math.min(until, axis.to));
  let x = axis.left;
  const first = periods.findLastIndex(({ from }) => from <= axis.from);
  for (let i = Math.max(0, first); i < periods.length && x < end; i++) {
    const { from, leader, term } = periods[i];
    const look = leader !== null ? termColorClassName(term) : from === 0 ? 'is-start' : 'is-gap';
    const to = Math.max(timeToX(axis, periods[i + 1]?.from ?? until), leader === null ? x + MIN_GAP : x);
    if (to > x) paths.set(look, `${paths.get(look) ?? ''}M${x.toFixed(1)} ${y}H${Math.min(end, to).toFixed(1)}`);
    x = to;
  }
  return (
    <g className="availability">
      {[...paths].map(([look, d]) => (
        <path key={look} className={look} d={d} />
      ))}
    </g>
  );
}
