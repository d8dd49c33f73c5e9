/** The state that the diagram's controller exchanges with the components around the canvas. */

import type { SpacetimeDrawOptions } from '../../picture/diagram/spacetime-drawing';
import type { SpacetimeScene } from '../../picture/diagram/spacetime-scene';
import type { CanvasPalette } from '../../picture/timeline/palette';
import type { CausalHighlightMode, DiagramSelection } from './selection';

/** The state shown around the canvas. It's a new object whenever any part of it changes. */
export interface DiagramState {
  readonly chosen: DiagramSelection | null;
  readonly light: CausalHighlightMode;
  /** How many events are highlighted in the causal past and future, or null if that side isn't highlighted. */
  readonly past: number | null;
  readonly future: number | null;
  readonly isFolded: boolean;
  readonly folds: number;
  readonly hiddenHeartbeats: number;
  readonly hiddenOthers: number;
  readonly isReading: boolean;
  /** The number of transitions read so far. */
  readonly known: number;
  readonly isCovered: boolean;
  /** Whether only part of the run is stored, in which case all counts are lower bounds. */
  readonly isPart: boolean;
  /** The range of visible rows. The end is exclusive. */
  readonly rows: readonly [number, number];
  /** Whether no heartbeats are hidden or folded away, in which case routine events are listed too. */
  readonly showsHeartbeats: boolean;
  readonly scene: SpacetimeScene | null;
}

/** The size and look of the canvas. */
export interface DiagramViewport {
  readonly width: number;
  readonly height: number;
  readonly palette: CanvasPalette;
  readonly ratio: number;
  readonly foldText: SpacetimeDrawOptions['foldText'];
  readonly tickText: SpacetimeDrawOptions['tickText'];
}

export const NO_CAUSAL_HIGHLIGHT: CausalHighlightMode = { past: false, future: false };

export const EMPTY_DIAGRAM_STATE: DiagramState = {
  chosen: null,
  light: NO_CAUSAL_HIGHLIGHT,
  past: null,
  future: null,
  isFolded: false,
  folds: 0,
  hiddenHeartbeats: 0,
  hiddenOthers: 0,
  isReading: true,
  known: 0,
  isCovered: true,
  isPart: false,
  rows: [0, 0],
  showsHeartbeats: true,
  scene: null,
};
