/** The timeline of a challenge as SVG paths: lanes, messages and partitions of one run. */
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { termColorClassName } from '../../picture/primitives/canvas-styles';
import { roundToTenth } from '../../picture/primitives/geometry';
import {
  createMessageLineTracker,
  type MessageLine,
  messageLineSegment,
  trackMessageLines,
  transitionsForMessageLines,
} from '../../picture/timeline/message-lines';
import { type TimeAxis, timeToX } from '../../picture/timeline/time-axis';
import { lanePartitionLinesOf, laneRoleOf } from '../../picture/timeline/timeline-lanes';

export interface RunLanePaths {
  /** Lanes and messages, grouped by their classes. */
  readonly lanes: Readonly<Record<string, string>>;
  readonly lines: Readonly<Record<string, string>>;
  readonly crashes: readonly { readonly x: number; readonly y: number }[];
  readonly rails: string;
}

/** A run, simulated to the end of its time axis. */
export function traceUntil(run: Trace['run'], until: number): Trace {
  const trace = createTrace(run);
  extendTrace(trace, until);
  return trace;
}

/** @param lanes the centre of each server's lane, in pixels */
export function runLanePaths(trace: Trace, axis: TimeAxis, lanes: readonly number[]): RunLanePaths {
  const drawn: Record<string, string> = {};
  const crashes: { x: number; y: number }[] = [];
  for (const [i, spans] of trace.spans.entries()) {
    for (const span of spans) {
      if (span.to <= axis.from || span.from >= axis.to) continue;
      const look = `is-${laneRoleOf(span)} ${termColorClassName(span.term)}`;
      const from = timeToX(axis, Math.max(axis.from, span.from));
      const to = timeToX(axis, Math.min(axis.to, span.to));
      drawn[look] = `${drawn[look] ?? ''}M${roundToTenth(from)} ${lanes[i]}H${roundToTenth(to)}`;
      if (span.status === 'crashed' && span.from >= axis.from) crashes.push({ x: from, y: lanes[i] });
    }
  }
  return { lanes: drawn, lines: linesOf(trace, axis, lanes), crashes, rails: railsPath(trace, axis, lanes) };
}

function linesOf(trace: Trace, axis: TimeAxis, lanes: readonly number[]): Record<string, string> {
  const paths: Record<string, string> = {};
  const book = createMessageLineTracker();
  const note = (line: MessageLine) => {
    if (line.end < axis.from || line.start > axis.to) return;
    const { x1, y1, x2, y2 } = messageLineSegment(line, axis, lanes);
    const kind = line.positive === false ? 'no' : line.kind;
    const look = line.fate === 'lost' ? 'is-lost' : `is-${kind} ${termColorClassName(line.term)}`;
    paths[look] =
      `${paths[look] ?? ''}M${roundToTenth(x1)} ${roundToTenth(y1)}L${roundToTenth(x2)} ${roundToTenth(y2)}`;
  };
  for (const transition of transitionsForMessageLines(trace, -1, axis.to))
    trackMessageLines(book, trace, transition, note);
  for (const line of book.flying.values()) note(line);
  return paths;
}

function railsPath(trace: Trace, axis: TimeAxis, lanes: readonly number[]): string {
  return lanePartitionLinesOf(trace.run, axis.to)
    .filter(({ from, to }) => to > axis.from && from < axis.to)
    .map(({ after, from, to }) => {
      const y = (lanes[after - 1] + lanes[after]) / 2;
      return `M${roundToTenth(timeToX(axis, Math.max(axis.from, from)))} ${y}H${roundToTenth(timeToX(axis, Math.min(axis.to, to)))}`;
    })
    .join('');
}
