/** Subscribes to the window's size, for `useSyncExternalStore`. */
export function onWindowResize(listener: () => void): () => void {
  window.addEventListener('resize', listener);
  return () => window.removeEventListener('resize', listener);
}
