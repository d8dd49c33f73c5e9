import type { Frame } from '../../engine/trace/frame-types';
import type { Texts } from '../../i18n';
import type { DrawingWorkerClient } from '../canvas/drawing-worker-client';
import type { StageSelectionTarget } from '../scene/decision-to-show';
import type { HighlightedServers } from '../scene/dimming';
import type { MessageSpriteOptions, StageLinkGeometry } from '../scene/message-sprites';
import type { PausedStageLayout } from '../scene/paused-stage-layout';

/** The texts of the stage. */
export type StageTexts = Texts['stage'];

/** A source of frames: the store's clock, or a fixed frame in the gallery and in tests. */
export interface FrameSource {
  /** The current frame. Returns the same object until a new one is published. */
  current(): Frame;
  /** Calls the listener with each new frame. Returns a function that unsubscribes. */
  subscribe(listener: (frame: Frame) => void): () => void;
  /**
   * Throttled frames for text such as roles and numbers: shared by all pictures of a page, and published only after
   * events. Defaults to this source.
   */
  readonly settled?: Pick<FrameSource, 'current' | 'subscribe'>;
  /** If undefined, the page draws all frames itself. */
  readonly worker?: DrawingWorker;
}

/** A worker that draws the moving marks. It follows the same run and time, so the page needs no frames for them. */
interface DrawingWorker {
  readonly drawing: DrawingWorkerClient;
  /** Calls the listener with each new time, in microseconds. */
  subscribeTime(listener: (time: number) => void): () => void;
}

export type { StageSelectionTarget };

export const throttledFrameSourceOf = (source: FrameSource) => source.settled ?? source;

export function staticFrameSource(frame: Frame): FrameSource {
  return { current: () => frame, subscribe: () => () => {} };
}

/** What the painter needs besides the frame. */
export interface StagePainterOptions extends MessageSpriteOptions {
  readonly links: StageLinkGeometry;
  readonly texts: StageTexts;
  readonly selection: StageSelectionTarget | null;
  readonly lit: HighlightedServers;
  /** Nothing moves, and the keyboard can reach messages. */
  readonly paused: boolean;
  /** The message positions for a paused picture, moved apart for legibility; null: their true positions. */
  readonly rest: Pick<PausedStageLayout, 'frame' | 'marks'> | null;
  /** The servers whose disks are shown although they do not write. */
  readonly disks?: readonly number[];
  /** Highlights the timer that expires first. */
  readonly marksFirstTimer: boolean;
}
