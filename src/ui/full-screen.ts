/** iPhones have no full screen, and a frame may be denied it. */
export const hasFullScreen = (): boolean => globalThis.document?.fullscreenEnabled === true;

export function toggleFullScreen(): void {
  const change = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen?.();
  // The browser refuses full screen; nothing changes.
  change?.catch(() => {});
}
