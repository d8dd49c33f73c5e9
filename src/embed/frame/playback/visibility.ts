/** Tracks whether the embed is visible, so that it can stop animating while it's off screen or in a hidden tab. */

export type EmbedVisibility = ReturnType<typeof watchVisibility>;

export function watchVisibility(element: Element) {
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
  return {
    /** Whether part of the embed is on screen and its tab is active. */
    isVisible: () => !document.hidden && share > 0,
    /** Like `isVisible`, but at least half of the embed must be on screen. */
    isMostlyVisible: () => !document.hidden && share >= 0.5,
    onChange: (listener: () => void): (() => void) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
