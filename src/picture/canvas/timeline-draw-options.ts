import type { Trace } from '../../engine/trace/trace-types';
import type { TimeAxis } from '../scene/time/time-axis';
import type { TimelineLayout } from '../scene/time/timeline-lanes';
import type { CanvasPalette } from './palette';

export interface TimelineView extends TimelineDrawOptions {
  readonly trace: Trace;
}

/** Which part of a run to show, and how. A new plan means a new picture. */
export interface TimelineDrawOptions {
  readonly axis: TimeAxis;
  readonly layout: TimelineLayout;
  readonly palette: CanvasPalette;
  /** Device pixels per CSS pixel, including the scale of the page. */
  readonly ratio: number;
}
