import type { Trace } from '../../engine/trace/trace-types';
import type { CanvasPalette } from './palette';
import type { TimeAxis } from './time-axis';
import type { TimelineLayout } from './timeline-lanes';

/** Which part of a run to show, and how. */
export interface TimelineView {
  readonly trace: Trace;
  readonly axis: TimeAxis;
  readonly layout: TimelineLayout;
  readonly palette: CanvasPalette;
  /** Device pixels per CSS pixel, including the scale of the page. */
  readonly ratio: number;
}
