/** Chooses one of three layouts for the window. */

import { createContext, useContext, useLayoutEffect, useMemo, useRef, useSyncExternalStore } from 'react';
import { useAppState } from '../../store';
import { onWindowResize } from '../../ui/on-window-resize';
import { useTheme } from './document-hooks';
import { type PageLayout, pageLayoutFor } from './window-layout';

export { layoutClassNames } from './window-layout';

/** The projector theme scales the page as if the window had this width, so 14 px text is 25 px in a 1920 px window. */
const PROJECTOR_WIDTH = 1090;
/** The `min-width` of pages. If scaling left less room than this, the menu would be outside the window. */
const LEAST_WIDTH = 300;

export function useWindowSize() {
  const width = useSyncExternalStore(onWindowResize, () => window.innerWidth);
  return { width, height: useSyncExternalStore(onWindowResize, () => window.innerHeight) };
}

/** The scale of the page: the user's setting, times that of the projector theme, as far as the window has room. */
export function usePageZoom(): number {
  const scale = useAppState((state) => state.settings.scale);
  const theme = useTheme();
  const { width } = useWindowSize();
  const wanted = theme === 'projector' ? scale * Math.max(1, width / PROJECTOR_WIDTH) : scale;
  return Math.min(wanted, Math.max(1, width / LEAST_WIDTH));
}

/** The layout for the current window and font size. */
export function useMeasuredPageLayout(): PageLayout {
  const zoom = usePageZoom();
  const size = useWindowSize();
  const [width, height] = [Math.round(size.width / zoom), Math.round(size.height / zoom)];
  const isProjected = useTheme() === 'projector';
  return useMemo(() => pageLayoutFor(width, height, isProjected), [width, height, isProjected]);
}

const LayoutContext = createContext<PageLayout>({ form: 'wide', width: 1440, height: 900, lecture: false });

export const PageLayoutProvider = LayoutContext.Provider;

export function usePageLayout(): PageLayout {
  return useContext(LayoutContext);
}

/**
 * Keeps a fixed footer's height in `--foot`, so that styles can stop the footer from covering the focused element or
 * the end of the page. The variable is set only on the root and on the footer's parent.
 */
export function useFooterHeightCssVariable() {
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const foot = ref.current;
    if (foot === null) return;
    const styles = [document.documentElement, foot.parentElement ?? foot].map(({ style }) => style);
    const look = () => {
      const fixed = [foot, ...foot.querySelectorAll('fieldset')].find(
        (part) => getComputedStyle(part).position === 'fixed',
      );
      const room = fixed === undefined ? 0 : Math.ceil(fixed.getBoundingClientRect().height) + 6;
      for (const style of styles) style.setProperty('--foot', `${room}px`);
    };
    // Measure now, because a drawer that the URL opens scrolls into view before the observer first runs.
    look();
    const observer = new ResizeObserver(look);
    observer.observe(foot);
    return () => {
      observer.disconnect();
      for (const style of styles) style.removeProperty('--foot');
    };
  }, []);
  return ref;
}
