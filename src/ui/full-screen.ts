/** Whether full screen is available. iPhones don't support it, and a frame may not be allowed to use it. */
export const hasFullScreen = (): boolean => globalThis.document?.fullscreenEnabled === true;

export function toggleFullScreen(): void {
  const change = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen?.();
  // If the browser denies full screen, nothing needs to change.
  change?.catch(() => {});
}
