import { createStore } from 'zustand/vanilla';
import type { LectureSession } from '../../presenting/lecture-session';

interface SlideRemoval {
  /** The link-encoded lecture after the slide was removed. Undo is offered while that version is being presented. */
  readonly link: string;
  readonly undo: (session: LectureSession) => void;
}

/** The latest removal. It's kept outside the components, because an edit reopens the lecture. */
export const slideRemoval = createStore<SlideRemoval | null>(() => null);
