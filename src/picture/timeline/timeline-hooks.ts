import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { Trace } from '../../engine/trace/trace-types';
import type { FrameSource } from '../stage/stage-types';
import { type CanvasPalette, readCanvasPalette } from './palette';
import { useGrowing } from './TimelineService';
import type { TimeWindow } from './time-axis';
import { initialTimeWindow, timeWindowSpanForRate, timeWindowSpanForRun, withTimeWindowSpan } from './timeline-lanes';

/** The theme's colors at an element, read again whenever the theme changes. */
export function useCanvasPalette(element: RefObject<HTMLElement | null>): CanvasPalette | null {
  const [palette, setPalette] = useState<CanvasPalette | null>(null);
  useLayoutEffect(() => {
    const read = () => {
      if (element.current !== null) setPalette(readCanvasPalette(element.current));
    };
    read();
    const observer = new MutationObserver(read);
    observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme', 'lang'] });
    // Canvases must be redrawn when a font has loaded.
    document.fonts?.addEventListener('loadingdone', read);
    return () => {
      observer.disconnect();
      document.fonts?.removeEventListener('loadingdone', read);
    };
  }, [element]);
  return palette;
}

interface WindowProps {
  readonly source: FrameSource;
  readonly trace: Trace;
  readonly rate: number;
}

/**
 * The visible window. Its duration follows the speed and the run's length until the reader chooses one, which is
 * signaled by `setWindow(window, true)`.
 */
export function useTimeWindow(props: WindowProps): [TimeWindow, (window: TimeWindow, chosen?: boolean) => void] {
  const { source, trace, rate } = props;
  const span = useGrowing(source, () => Math.min(timeWindowSpanForRate(rate), timeWindowSpanForRun(trace.horizon)));
  const [window, setOwn] = useState(() => initialTimeWindow(source.current().time, span));
  const chosen = useRef(false);
  const setWindow = useCallback((next: TimeWindow, byReader = false) => {
    chosen.current ||= byReader;
    setOwn(next);
  }, []);
  // This also depends on the window, because following the play head may have just restored the old duration.
  useEffect(() => {
    if (!chosen.current && window.to - window.from !== span)
      setWindow(withTimeWindowSpan(window, span, source.current().time));
  }, [window, span, source, setWindow]);
  return [window, setWindow];
}
