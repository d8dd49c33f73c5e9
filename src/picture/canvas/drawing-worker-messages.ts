/** The messages between the page and the drawing worker. All are plain data. */
import type { AnyRun } from '../../engine/sim';
import type { NamedCanvasStyles } from './canvas-styles';
import type { StageDrawOptions } from './draw-animated-stage-layer';
import type { TimelineDrawOptions } from './timeline-draw-options';

export type WorkerPictureKind = 'stage' | 'timeline';

/** A font with the address of its file. */
export interface FontSource {
  readonly family: string;
  readonly source: string;
  readonly weight: string;
}

/** The instant to draw, in microseconds. */
export interface InstantToDraw {
  readonly time: number;
  /** How far the page has simulated the run. */
  readonly known: number;
  /** The device hardly keeps up with playback. */
  readonly isSlow?: boolean;
}

export type DrawingWorkerRequest =
  /** Always the first message. */
  | { readonly type: 'fonts'; readonly fonts: readonly FontSource[] }
  | {
      readonly type: 'attach';
      readonly id: number;
      readonly picture: WorkerPictureKind;
      readonly canvas: OffscreenCanvas;
    }
  | { readonly type: 'detach'; readonly id: number }
  /** Null while nothing moves and SVG shows the marks. */
  | { readonly type: 'motion'; readonly id: number; readonly plan: StageDrawOptions | null }
  | { readonly type: 'timeline'; readonly id: number; readonly plan: TimelineDrawOptions }
  | { readonly type: 'looks'; readonly styles: NamedCanvasStyles }
  | { readonly type: 'run'; readonly run: AnyRun }
  /** `reply`: confirm when it is drawn. */
  | ({ readonly type: 'at'; readonly reply: boolean } & InstantToDraw);

export type DrawingWorkerResponse =
  | { readonly type: 'ready' }
  /** All pictures show the latest instant, with no styles missing. */
  | { readonly type: 'drew' }
  | { readonly type: 'wanted'; readonly names: readonly string[] };
