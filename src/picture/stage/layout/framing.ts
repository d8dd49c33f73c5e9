/** Chooses the part of the layout that a step shows. Framing only zooms, so marks never move relative to each other. */
import { extent } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { clamp } from '../../../engine/utils';
import type { LabelPlace } from '../../marks/label';
import { type Box, mix } from '../../primitives/geometry';
import type { StageInstant } from '../scene/stage-instant';
import { type StageLayout, WIDTH_OF_VERDICT } from './stage-layout';

/** A smaller zoom isn't worth the motion, and with a larger one, the picture's text would compete with the caption. */
const ZOOM = { least: 1.15, most: 1.8 };
const PADDING = 6;

export interface Framing {
  readonly viewBox: Box;
  /** The line below the picture, placed at the bottom of the visible area. */
  readonly note: LabelPlace | null;
}

export function framingOf(
  scene: StageInstant,
  layout: StageLayout,
  servers: readonly ServerId[],
  hasClients: boolean,
): Framing {
  const { size, sizes, note, countAboveNote = 0 } = layout;
  const { view, subject } = scene;
  const whole = { viewBox: { x: 0, y: 0, ...size }, note };
  const isPart = Boolean(view.focus) && servers.length < layout.seating.length;
  // Zoom only for a step or a focused view, and not when several Raft groups share the stage (`keyPrefix` is set).
  // The Algorithm pane's steps don't zoom either, or the picture would jump whenever playback pauses.
  if ((!scene.look.fitsScene && !isPart) || view.running || scene.options.keyPrefix !== undefined) return whole;
  // Sites' names and round trips reach the edges of the stage.
  if (scene.network.sites) return whole;
  const boxes = layout.roomOf(servers, {
    clients: hasClients,
    counts: scene.shows('tallies'),
    labels: scene.shows('roles') || !view.focus,
  });
  const [left = 0, right = 0] = extent(boxes.flatMap(({ x, width }) => [x, x + width]));
  const [top = 0, bottom = 0] = extent(boxes.flatMap(({ y, height }) => [y, y + height]));
  const below =
    note === null
      ? 0
      : size.height - note.y + Math.max(size.height - note.y, countAboveNote && countAboveNote + 1.2 * sizes.largeSeat);
  const hasClaim = subject.claim !== undefined || (!isPart && Boolean(view.room?.claims.length));
  const verdict = scene.shows('verdicts') || hasClaim ? WIDTH_OF_VERDICT * sizes.note : 0;
  const fit = Math.min(
    size.width / Math.max(verdict, right - left + 2 * PADDING),
    size.height / (bottom - top + below + 2 * PADDING),
  );
  if (fit < ZOOM.least && !isPart) return whole;
  const zoom = clamp(fit, 1, ZOOM.most);
  const [width, height] = [size.width / zoom, size.height / zoom];
  const x = zoom === 1 ? 0 : (left + right - width) / 2;
  const y = (top + bottom + below - height) / 2;
  return {
    viewBox: { x, y, width, height },
    note: note && {
      ...note,
      left: x + note.left,
      right: x + width - note.left,
      x: x + width / 2,
      y: y + height - (size.height - note.y),
    },
  };
}

export const blendBoxes = (from: Box, to: Box, t: number): Box => ({
  x: mix(from.x, to.x, t),
  y: mix(from.y, to.y, t),
  width: mix(from.width, to.width, t),
  height: mix(from.height, to.height, t),
});
