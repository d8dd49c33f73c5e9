/** Tracks whether the embed is visible, so that it can stop animating while it's off screen or in a hidden tab. */

export interface EmbedVisibility {
  /** Whether part of the embed is on screen and its tab is active. */
  isVisible(): boolean;
  /** Like `isVisible`, but at least half of the embed must be on screen. */
  isMostlyVisible(): boolean;
  onChange(listener: () => void): () => void;
}

export function watchVisibility(element: Element): EmbedVisibility {
  const listeners = new Set<() => void>();
  const tell = () => {
    for (const listener of listeners) listener();
  };
  // Without IntersectionObserver, the embed counts as visible.
  let share = typeof IntersectionObserver === 'undefined' ? 1 : 0;
  if (share === 0) {
    const observer = new IntersectionObserver(
      (entries) => {
        const { isIntersecting, intersectionRatio } = entries[entries.length - 1];
        share = isIntersecting ? Math.max(intersectionRatio, 1e-6) : 0;
        tell();
      },
      { threshold: [0, 0.5] },
    );
    observer.observe(element);
  }
  document.addEventListener('visibilitychange', tell);
  const isShown = () => !document.hidden;
  return {
    isVisible: () => isShown() && share > 0,
    isMostlyVisible: () => isShown() && share >= 0.5,
    onChange: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
