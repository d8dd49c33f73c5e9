/** Reads the run into the diagram's event table, in slices that leave time for frames. */
import { EventTable, MAX_EVENT_ROWS } from '../../engine/trace/event-table';
import type { Trace } from '../../engine/trace/trace-types';
import { estimateTransitionCount } from '../../picture/timeline/message-lines';
import type { TimeWindow } from '../../picture/timeline/time-axis';

/** The longest slice, in real milliseconds. */
const SLICE = 7;
/** The longest that a message is assumed to take to arrive, in virtual microseconds. */
const MAX_MESSAGE_DELAY = 1_000_000;

export class EventTableLoader {
  private trace: Trace;
  private current: EventTable;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly onRead: () => void;

  private readonly most: number;

  /**
   * @param onRead called after each background slice
   * @param most the approximate number of transitions to store
   */
  constructor(trace: Trace, onRead: () => void, most = MAX_EVENT_ROWS) {
    this.trace = trace;
    this.most = most;
    this.current = new EventTable(trace, 0, most);
    this.onRead = onRead;
  }

  get eventTable(): EventTable {
    return this.current;
  }

  /**
   * Whether reading is continuing in the background. Reading just the latest events fits in one slice, so it doesn't
   * count.
   */
  get isReading(): boolean {
    return this.timer !== undefined;
  }

  /**
   * Switches to another run, or to a new version of the same one. Returns whether the old event table is still valid.
   */
  follow(trace: Trace): boolean {
    if (trace === this.trace) return true;
    this.trace = trace;
    const isValid = this.current.follow(trace);
    if (!isValid) this.current = new EventTable(trace, 0, this.most);
    return isValid;
  }

  /** Reads one slice now, and the rest in the background. */
  read(): void {
    this.end();
    const until = performance.now() + SLICE;
    do this.current.read();
    while (this.current.isBehind && performance.now() < until);
    if (!this.current.isBehind) return;
    this.timer = setTimeout(() => {
      this.read();
      this.onRead();
    }, 0);
  }

  /** Starts reading the events in a time range if they haven't been read yet. Returns false if there are too many. */
  cover(shown: TimeWindow): boolean {
    const { since, until, isFull } = this.current;
    const end = Math.min(shown.to, this.trace.horizon);
    const isBefore = shown.from >= since || since === 0;
    if (isBefore && (end <= until || !isFull)) return true;
    if (estimateTransitionCount(this.trace, shown) > this.most / 2) return false;
    this.current = new EventTable(this.trace, Math.max(0, shown.from - MAX_MESSAGE_DELAY), this.most);
    this.read();
    return true;
  }

  end(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }
}
