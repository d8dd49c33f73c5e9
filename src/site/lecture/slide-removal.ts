import { createStore } from 'zustand/vanilla';
import type { Lecture } from '../../engine/share/lecture-file';
import type { LectureSession } from '../../presenting/lecture-session';

interface SlideRemoval {
  /** The lecture after the slide was removed. Undo is offered while that version is being presented. */
  readonly lecture: Lecture;
  readonly undo: (session: LectureSession) => void;
}

/** The latest removal. It's kept outside the components, because an edit reopens the lecture. */
export const slideRemoval = createStore<SlideRemoval | null>(() => null);
