import { type KeyboardEvent, type RefObject, useEffect, useState } from 'react';
import { useLatest } from '../../ui/useLatest';
import { preventTouchScroll } from '../gestures/prevent-touch-scroll';
import { type LogTableLayout, maxLogScrollIndex } from './log-table-layout';

export interface LogScrollState {
  /** The first visible index, or null while the table follows the end of the logs. */
  readonly start: number | null;
  /** Whether the entries and the empty slot after them need more columns than fit. */
  readonly scrollable: boolean;
  /** Scrolls by a number of pages, which can be fractional. -1 is one page toward the first entry. */
  readonly by: (pages: number) => void;
  readonly toEnd: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

const WHEEL_LINE = 20;
/** A press that moves less than this is a click. */
const CLICK_TOLERANCE_PX = 6;

/**
 * Scrolls long logs sideways. The reader can use the wheel (sideways or with Shift), drag, press keys, or click a gap.
 *
 * @param floor the first index that can have a column
 */
export function useLogScroll(
  table: RefObject<HTMLElement | null>,
  layout: LogTableLayout,
  last: number,
  floor: number,
): LogScrollState {
  const [wanted, setWanted] = useState<number | null>(null);
  const most = maxLogScrollIndex(last, layout.room);
  const scrollable = last + 2 - floor > layout.room;
  const start = scrollable && wanted !== null && wanted < most ? wanted : null;
  const move = (columns: number) => {
    if (!scrollable) return;
    const next = Math.max(floor, (start ?? most) + columns);
    setWanted(next >= most ? null : next);
  };
  const page = Math.max(1, layout.room - 3);
  const latest = useLatest({ move, page, pitch: layout.pitch });
  useEffect(() => listen(table.current, latest), [table]);

  const keys: Record<string, () => void> = {
    ArrowLeft: () => move(-1),
    ArrowRight: () => move(1),
    PageUp: () => move(-page),
    PageDown: () => move(page),
    Home: () => setWanted(floor),
    End: () => setWanted(null),
  };
  return {
    start,
    scrollable,
    by: (pages) => move(Math.round(pages * page)),
    toEnd: () => setWanted(null),
    onKeyDown: (event) => {
      const act = keys[event.key];
      if (act === undefined || !scrollable || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      event.stopPropagation();
      act();
    },
  };
}

type ScrollControlsRef = RefObject<{ move: (columns: number) => void; page: number; pitch: number }>;

/** Adds native listeners, because React's wheel listeners are passive and can't stop the page from scrolling. */
function listen(element: HTMLElement | null, latest: ScrollControlsRef): (() => void) | undefined {
  if (element === null) return undefined;
  let rest = 0;
  let pressed = 0;
  let dragged: number | null = null;
  const by = (pixels: number) => {
    rest += pixels / latest.current.pitch;
    const whole = Math.trunc(rest);
    rest -= whole;
    if (whole !== 0) latest.current.move(whole);
  };
  const onWheel = (event: WheelEvent) => {
    const sideways = event.shiftKey && event.deltaX === 0 ? event.deltaY : event.deltaX;
    if (event.ctrlKey || Math.abs(sideways) < Math.abs(event.shiftKey ? 0 : event.deltaY)) return;
    event.preventDefault();
    by(event.deltaMode === 0 ? sideways : sideways * WHEEL_LINE);
  };
  const onDown = (event: PointerEvent) => {
    if (event.button === 0) dragged = pressed = event.clientX;
  };
  const onMove = (event: PointerEvent) => {
    if (dragged === null) return;
    if (!element.hasPointerCapture(event.pointerId)) {
      if (Math.abs(event.clientX - dragged) < CLICK_TOLERANCE_PX) return;
      element.setPointerCapture(event.pointerId);
    }
    by(dragged - event.clientX);
    dragged = event.clientX;
  };
  const onCancel = () => {
    dragged = null;
  };
  const onUp = ({ clientX }: PointerEvent) => {
    if (dragged !== null && Math.abs(clientX - pressed) < CLICK_TOLERANCE_PX && isOnGap(element, clientX)) {
      const { left, width } = element.getBoundingClientRect();
      const { move, page } = latest.current;
      move(clientX < left + width / 2 ? -page : page);
    }
    dragged = null;
  };
  const ending = new AbortController();
  const { signal } = ending;
  element.addEventListener('wheel', onWheel, { signal, passive: false });
  element.addEventListener('pointerdown', onDown, { signal });
  element.addEventListener('pointermove', onMove, { signal });
  element.addEventListener('pointerup', onUp, { signal });
  element.addEventListener('pointercancel', onCancel, { signal });
  const endOfMoves = preventTouchScroll(element, true);
  return () => {
    ending.abort();
    endOfMoves?.();
  };
}

/** Whether `x` is over a gap. This goes by position, because cells aren't touch targets. */
const isOnGap = (table: HTMLElement, x: number): boolean =>
  Array.from(table.querySelectorAll('.log-gap'), (gap) => gap.getBoundingClientRect()).some(
    ({ left, right }) => left <= x && x <= right,
  );
