/** Applies settings to the document. */
import { createContext, useContext, useEffect, useLayoutEffect, useMemo, useSyncExternalStore } from 'react';
import type { Language } from '../../i18n';
import { useAppState } from '../../store';

const Override = createContext<'projector' | 'light' | null>(null);

/** Overrides the user's theme for all descendants, as lectures do with the projector theme. Null means no override. */
export const ThemeOverrideProvider = Override.Provider;

/** The active theme; `auto` is resolved to the system's preference. */
export function useTheme(): 'light' | 'dark' | 'projector' {
  const override = useContext(Override);
  const theme = useAppState((state) => state.settings.theme);
  const dark = useMedia('(prefers-color-scheme: dark)');
  if (override !== null) return override;
  if (theme !== 'auto') return theme;
  return dark ? 'dark' : 'light';
}

/** Whether the settings or the system ask for reduced motion. */
export function useReducedMotion(): boolean {
  const motion = useAppState((state) => state.settings.motion);
  const reduced = useMedia('(prefers-reduced-motion: reduce)');
  return motion === 'reduce' || (motion === 'auto' && reduced);
}

const PROBE = 'm m m m m m m m m m m m';

/**
 * Users may increase the text spacing with their own style sheet (WCAG 1.4.12). Lines that are normally truncated then
 * wrap: style sheets check `data-spaced`.
 */
function useSpacedText(): void {
  useEffect(() => {
    const probe = document.createElement('span');
    probe.textContent = PROBE;
    probe.className = 'probe';
    probe.ariaHidden = 'true';
    const look = () => {
      const { letterSpacing, wordSpacing } = getComputedStyle(probe);
      const isSpaced = Number.parseFloat(letterSpacing) > 0 || Number.parseFloat(wordSpacing) > 0;
      document.documentElement.toggleAttribute('data-spaced', isSpaced);
    };
    const observer = new ResizeObserver(look);
    document.body.append(probe);
    observer.observe(probe);
    return () => {
      observer.disconnect();
      probe.remove();
    };
  }, []);
}

/** Sets the document's title. Pass null if another component sets it. */
export function usePageTitle(title: string | null): void {
  useEffect(() => {
    if (title !== null) document.title = title;
  }, [title]);
}

/**
 * Sets the theme, language, scale, and motion preference on the root element, and the document's title unless it's
 * null.
 *
 * @param zoom the scale of the page, where 1 is normal
 */
export function useDocumentSettings(language: Language, title: string | null, zoom: number): void {
  const isProjectedPage = useContext(Override) === 'projector';
  const isLight = useAppState((state) => state.settings.lightSlides) && isProjectedPage;
  const usual = useTheme();
  const theme = isLight ? 'projector-light' : usual;
  const reduced = useReducedMotion();
  useSpacedText();
  useLayoutEffect(() => {
    const { documentElement: root } = document;
    // Writing `lang` or `--scale` recalculates all styles, even if the value is the same, so skip an unchanged language
    // and leave the default scale unset.
    if (root.lang !== language) root.lang = language;
    root.style.setProperty('--scale', zoom === 1 ? null : String(zoom));
    if (title !== null) document.title = title;
    root.dataset.theme = theme;
    root.dataset.motion = reduced ? 'reduce' : 'full';
  }, [language, title, theme, zoom, reduced]);
}

function useMedia(query: string): boolean {
  const { subscribe, matches } = useMemo(() => {
    const list = window.matchMedia(query);
    return {
      subscribe: (listener: () => void) => {
        list.addEventListener('change', listener);
        return () => list.removeEventListener('change', listener);
      },
      matches: () => list.matches,
    };
  }, [query]);
  return useSyncExternalStore(subscribe, matches);
}
