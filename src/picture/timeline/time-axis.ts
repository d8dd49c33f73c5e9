/** The part of a run that is shown: 0 <= from < to. */
export interface TimeWindow {
  readonly from: number;
  readonly to: number;
}

/** A time window mapped to pixels: `from` is at `left`, `to` at `right`. */
export interface TimeAxis extends TimeWindow {
  readonly left: number;
  readonly right: number;
}

export function timeToX(axis: TimeAxis, time: number): number {
  return axis.left + ((time - axis.from) / (axis.to - axis.from)) * (axis.right - axis.left);
}

/** The time at a pixel, rounded to an integer. It may be outside the window. */
export function xToTime(axis: TimeAxis, x: number): number {
  return Math.round(axis.from + ((x - axis.left) / (axis.right - axis.left)) * (axis.to - axis.from));
}
