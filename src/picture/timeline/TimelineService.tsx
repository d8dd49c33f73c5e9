/** What the timeline shows of the service that the cluster gave: its availability, its latest outage, and write latency. */
import { max, nice } from 'd3';
import { useCallback, useSyncExternalStore } from 'react';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import { type Outage, outageAt } from '../../engine/trace/service-record';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import { useTexts } from '../../i18n';
import { estimateTextWidth } from '../primitives/geometry';
import { type FrameSource, throttledFrameSourceOf } from '../stage/stage-types';
import { AvailabilityTrack } from './AvailabilityTrack';
import { type TimeAxis, timeToX } from './time-axis';
import type { TimelineController } from './timeline-controller';
import { MIN_MARKER_GAP, type TimelineLayout } from './timeline-lanes';

interface ServiceProps {
  readonly trace: Trace;
  readonly source: FrameSource;
  readonly axis: TimeAxis;
  readonly layout: TimelineLayout;
}

/** The trace grows in place, so this re-renders whenever `read` gives another value after a throttled frame. */
export function useGrowing<Value>(source: FrameSource, read: () => Value): Value {
  const subscribe = useCallback((listener: () => void) => throttledFrameSourceOf(source).subscribe(listener), [source]);
  return useSyncExternalStore(subscribe, read, read);
}

export function TimelineTrack({ trace, source, axis, layout }: ServiceProps) {
  useGrowing(source, () => trace.leadership.at(-1));
  return (
    <svg className="timeline-ticks" width={layout.width} height={layout.height} aria-hidden="true">
      <AvailabilityTrack periods={trace.leadership} axis={axis} y={layout.scrubber} />
    </svg>
  );
}

/** A dot for each write when it commits, as high as the time since a leader appended it. */
export function WriteLatencies({ trace, source, axis, layout, lane }: ServiceProps & { lane: readonly number[] }) {
  const texts = useTexts().tables.timeline;
  useGrowing(source, () => trace.writes.findLast(({ commit }) => commit !== null));
  const dots = trace.writes.flatMap(({ appendedAt, commit }) =>
    commit !== null && axis.from <= commit.at && commit.at <= axis.to
      ? { at: commit.at, latency: commit.at - appendedAt }
      : [],
  );
  // A d3 scale would add its formatting and color code, 10 kB, to the sandbox.
  const domain = nice(0, max(dots, ({ latency }) => latency) || 50_000, 2);
  const y = (latency: number) => lane[0] + ((lane[1] - lane[0]) * latency) / domain[1];
  const d = dots.map(({ at, latency }) => `M${timeToX(axis, at).toFixed(1)} ${y(latency).toFixed(1)}h0`).join('');
  const { width, height, left } = layout;
  return (
    <svg className="timeline-ticks timeline-latency" width={width} height={height} role="img">
      <title>{texts.latencies(dots.length, max(dots, ({ latency }) => latency) ?? 0)}</title>
      {domain.map((latency) => (
        <g key={latency} transform={`translate(${left} ${y(latency)})`}>
          <line x2={axis.right - left} />
          <text x={-8} y={4}>
            {latency === 0 ? 0 : texts.duration(latency)}
          </text>
        </g>
      ))}
      <text className="is-title" x={left} y={lane[1] - 5}>
        {texts.latency}
      </text>
      <path className="is-stem" d={d.replaceAll('h0', `V${lane[0]}`)} />
      <path d={d} />
    </svg>
  );
}

interface OutageLabelProps extends ServiceProps {
  readonly driver: Pick<TimelineController, 'markers'>;
  readonly onOutage: ((outage: Outage) => void) | undefined;
}

/** Says how long the latest outage lasted, below a bare slider or in the first free stretch of the markers' row. */
export function OutageLabel({ trace, source, axis, layout, driver, onOutage }: OutageLabelProps) {
  const texts = useTexts().tables.timeline;
  const marks = useSyncExternalStore(driver.markers.subscribe, driver.markers.current, driver.markers.current);
  const find = () => outageAt(trace, throttledFrameSourceOf(source).current().time, trace.horizon);
  useGrowing(source, () => find()?.after ?? find()?.before);
  const outage = find();
  if (outage === null || (outage.to ?? axis.to) < axis.from || outage.from > axis.to) return null;
  // Moves by hand hold the timers, so the length of such an outage says nothing about the protocol.
  if (actionsOfType(trace.run, 'talk').some(({ at }) => outage.from <= at && at <= (outage.to ?? at))) return null;
  const taken = marks.map(({ x }) => x);
  const top = layout.lanes.length === 0 ? layout.ticks + 1 : layout.marks;
  const [from, to] = [Math.max(axis.left, timeToX(axis, outage.from)), timeToX(axis, outage.to ?? axis.to)];
  const margin = MIN_MARKER_GAP / 2;
  const length = outage.to && outage.to - outage.from;
  for (const text of length === null ? [texts.stillUnavailable] : [texts.unavailable(length), texts.duration(length)]) {
    const width = estimateTextWidth(text, 13) + 4;
    const isFree = (left: number) =>
      left >= 0 && left + width <= layout.width && taken.every((x) => x <= left - margin || x >= left + width + margin);
    const besideMarkers = taken.filter((x) => x >= from - margin && x <= to + margin).map((x) => x + margin);
    const centered = clamp((from + to - width) / 2, 0, layout.width - width);
    const left = [centered, ...besideMarkers, from - margin - width].find(isFree);
    if (left === undefined) continue;
    const place = { className: 'timeline-outage', style: { left, top } };
    if (onOutage === undefined || outage.failure === null) return <span {...place}>{text}</span>;
    return (
      <button type="button" {...place} title={texts.otherOutcomes} onClick={() => onOutage(outage)}>
        {text}
      </button>
    );
  }
  return null;
}
