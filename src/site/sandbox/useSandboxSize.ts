/** How large the sandbox draws its page and its picture, given the window, full screen, and the Size setting. */
import { useMemo, useSyncExternalStore } from 'react';
import { MIN_FONT, sizesFor } from '../../picture/marks/sizes';
import type { Size } from '../../picture/primitives/geometry';
import { useAppState } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { useTheme } from '../../views/layout/document-hooks';
import { usePageZoom, useWindowSize } from '../../views/layout/layout-hooks';
import { pageLayoutFor } from '../../views/layout/window-layout';

/** The projector view is laid out at this size and zoomed to fill the screen, so 12 px text is 24 px at 1280 × 720. */
const PROJECTED: Size = { width: 640, height: 360 };
/** A larger window magnifies the picture even at the usual Size. */
const LAPTOP: Size = { width: 1280, height: 720 };
/** Up to this Size, only the picture's text grows. */
const PICTURE_ONLY = 1.5;
/** The picture's text grows only as long as its layout keeps this much room. */
const LEAST_STAGE: Size = { width: 600, height: 250 };

const ratioOf = (size: Size, other: Size) => Math.min(size.width / other.width, size.height / other.height);

function onFullScreenChange(listener: () => void): () => void {
  document.addEventListener('fullscreenchange', listener);
  return () => document.removeEventListener('fullscreenchange', listener);
}

export function useSandboxSize() {
  const screen = useWindowSize();
  const usual = usePageZoom();
  const size = useAppState(({ settings }) => settings.scale);
  const hasProjectorTheme = useTheme() === 'projector';
  const isFullScreen = useSyncExternalStore(onFullScreenChange, () => Boolean(document.fullscreenElement));
  // A side view needs the room that the projector view would give to the picture.
  const hasSideView = useAppState(({ view }) => view.sideView !== null);
  const isRecording = useIsViewingRecording();
  const isSmall = pageLayoutFor(screen.width, screen.height, true).form === 'narrow';
  const isProjector = isFullScreen && !isSmall && !hasSideView && !isRecording;
  const roominess = Math.max(1, ratioOf(screen, LAPTOP));
  // A reader who asks for much larger text needs it on the buttons too, as does one whose picture has no room to grow.
  const pictureShare = isSmall || size < 1 || size > PICTURE_ONLY * roominess ? 1 : Math.min(size, PICTURE_ONLY);
  const zoom = isProjector ? ratioOf(screen, PROJECTED) : usual / pictureShare;
  const width = Math.round(screen.width / zoom);
  // A 4:3 screen is tall enough for an upright phone's layout, but the projector view's styles need the landscape one.
  const height = isProjector ? PROJECTED.height : Math.round(screen.height / zoom);
  const layout = useMemo(() => pageLayoutFor(width, height, hasProjectorTheme), [width, height, hasProjectorTheme]);
  // With less room, the layout switches to its smallest font, which the scale has to make up for.
  const stageScale = (stage: Size) =>
    size > 1 ? Math.min((size * roominess * sizesFor(stage).note) / MIN_FONT / zoom, ratioOf(stage, LEAST_STAGE)) : 1;
  return { layout, zoom, isProjector, stageScale };
}

export type SandboxSize = ReturnType<typeof useSandboxSize>;
