import type { Frame } from '../../engine/trace/frame-types';
import type { Texts } from '../../i18n';
import type { StageSelectionTarget } from './scene/decision-to-show';

export type StageTexts = Texts['stage'];

/** A source of frames: the store's clock, or a fixed frame. */
export interface FrameSource {
  /** The current frame. Returns the same object until a new one is published. */
  current(): Frame;
  /** Calls the listener with each new frame. Returns a function that unsubscribes. */
  subscribe(listener: (frame: Frame) => void): () => void;
  /**
   * Throttled frames for text such as roles and numbers. They're published after events and a few times a second in
   * between, at the same moments for every picture on a page. Defaults to this source.
   */
  readonly settled?: Pick<FrameSource, 'current' | 'subscribe'>;
  /** Calls the listener with each new time, without making a frame for it. */
  readonly subscribeTime?: (listener: (time: number) => void) => () => void;
}

export type { StageSelectionTarget };

export const throttledFrameSourceOf = (source: FrameSource) => source.settled ?? source;

export function staticFrameSource(frame: Frame): FrameSource {
  return { current: () => frame, subscribe: () => () => {} };
}
