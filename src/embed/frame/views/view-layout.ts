/** Decides whether the views can be stacked, or have to go side by side or in tabs. */

import { useState, useSyncExternalStore } from 'react';
import type { EmbedView } from '../../../engine/share/embed-options';
import { onWindowResize } from '../../../ui/on-window-resize';

/** The minimum height at which each view is useful, in pixels. */
const MIN_VIEW_HEIGHTS: Readonly<Record<Exclude<EmbedView, 'log'>, number>> = {
  cluster: 180,
  sequence: 320,
  spacetime: 200,
  inspector: 240,
  why: 150,
  clients: 110,
  safety: 240,
};

/** The height of the logs, with the indexes above them, in pixels. */
export const logsHeight = (servers: number, rowHeight = 30): number => 31 + rowHeight * servers;

/** The height at which the servers in rows have room for their terms, in pixels. */
export const leastHeightOfRows = (servers: number, hasSites: boolean): number => 36 * servers + (hasSites ? 135 : 115);

export const minViewHeight = (view: EmbedView, servers: number): number =>
  view === 'log' ? logsHeight(servers) : MIN_VIEW_HEIGHTS[view];

/**
 * The cluster's preferred height, followed by the heights of the control bar, the action buttons, and a narrow frame's
 * caption. All are in pixels.
 */
export const PREFERRED_STAGE_HEIGHT = 256;
const BAR = 46;
const ACTIONS = 38;
export const NARROW_CAPTION_HEIGHT_PX = 84;
/** A frame narrower than this has no room for anything beside the cluster. */
export const NARROW_EMBED_WIDTH = 520;
/** The minimum height for the cluster, four lines of text, and the controls, in pixels. */
const MIN_MAIN_HEIGHT = 265;
/** The minimum height of a view below the cluster in a narrow frame, in pixels. */
const MIN_VIEW_HEIGHT = 135;
/** The height of the control that switches between views. */
const CHOICE = 33;

/** The views that get a pane of their own. The stage shows the logs, so they get one only if there is no stage. */
export const separateViews = (views: readonly EmbedView[]): readonly EmbedView[] =>
  views.includes('cluster') ? views.filter((view) => view !== 'log') : views;

/** The extra height that the stage needs for its logs, in pixels. */
export const logsOnStageHeight = (views: readonly EmbedView[], servers: number): number =>
  separateViews(views).length < views.length ? minViewHeight('log', servers) : 0;

/** The total height of the stacked views, with the cluster at its minimum height and at its preferred height. */
export function stackedViewsHeight(views: readonly EmbedView[], servers: number, width: number, hasBar: boolean) {
  const hasStage = views.includes('cluster');
  // The explanation is beside the cluster.
  const others = separateViews(views).filter((view) => view !== 'cluster' && view !== 'why');
  const rest =
    others.reduce((sum, view) => sum + minViewHeight(view, servers), 0) +
    (hasBar ? BAR : 0) +
    (hasStage && width < NARROW_EMBED_WIDTH ? NARROW_CAPTION_HEIGHT_PX : 0);
  return {
    // If the stage is the only view, its minimum includes no extra height for the logs.
    least:
      rest + (others.length > 0 ? logsOnStageHeight(views, servers) : 0) + (hasStage ? MIN_VIEW_HEIGHTS.cluster : 0),
    wanted: rest + logsOnStageHeight(views, servers) + (hasStage ? PREFERRED_STAGE_HEIGHT : 0),
  };
}

/** The minimum height of the views that share a narrow frame with the cluster, in pixels. */
const belowOf = (views: readonly EmbedView[]): number =>
  MIN_VIEW_HEIGHT + (separateViews(views).length > 2 ? CHOICE : 0);

/** Whether a narrow frame is too short for the cluster and another view below it. */
export const isTooShortToStackViews = (views: readonly EmbedView[], width: number, height: number): boolean =>
  width < NARROW_EMBED_WIDTH &&
  height < MIN_MAIN_HEIGHT + belowOf(views) &&
  views.includes('cluster') &&
  separateViews(views).length > 1;

interface FoldedLayout {
  /** The preferred height for stacking all the views, in pixels. */
  readonly wanted: number;
  /** Whether the frame is also too narrow to put the views beside the cluster. */
  readonly narrow: boolean;
  /** The minimum height of the views below the cluster, in pixels. */
  readonly below: number;
  /** Whether not even one view fits below the cluster, so that tabs switch between the cluster and the views. */
  readonly turned: boolean;
}

/**
 * How to arrange the views if they can't be stacked, or null if they can. Once they fit at a given width, they stay
 * stacked at that width, because the host may change the height in response.
 */
export function useViewArrangement(
  views: readonly EmbedView[],
  servers: number,
  scale: number,
  hasBar: boolean,
  hasActions: boolean,
): FoldedLayout | null {
  const width = useSyncExternalStore(onWindowResize, () => Math.round(window.innerWidth / scale));
  const actions = hasActions ? ACTIONS : 0;
  const height = useSyncExternalStore(onWindowResize, () => Math.round(window.innerHeight / scale)) - actions;
  const key = `${views.join()} ${width}`;
  const [fitting, setFitting] = useState<string | null>(null);
  const { least, wanted } = stackedViewsHeight(views, servers, width, hasBar);
  const fits = fitting === key || height >= least || separateViews(views).length < 2;
  if (fits && fitting !== key) setFitting(key);
  if (fits) return null;
  const turned = isTooShortToStackViews(views, width, height);
  return { wanted: wanted + actions, narrow: width < NARROW_EMBED_WIDTH, below: belowOf(views), turned };
}
