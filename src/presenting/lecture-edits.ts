/** Edits of a saved lecture. */
import { LECTURE_LIMITS, type Lecture, type LectureStep } from '../engine/share/lecture-file';

export interface StepWords {
  /** Of a text step. */
  readonly title?: string;
  /** Of a scenario. */
  readonly text?: string;
  readonly minutes?: number;
  readonly caption?: string;
  readonly notes?: string;
}

/** Empty texts and durations are omitted, so that equal lectures have equal links. */
export function withEditedLectureStep(lecture: Lecture, place: number, words: StepWords): Lecture {
  const { minutes, caption, notes, ...step } = { ...lecture.steps[place], ...words };
  const next = {
    ...step,
    ...(minutes ? { minutes } : {}),
    ...(caption ? { caption } : {}),
    ...(notes ? { notes } : {}),
  } as LectureStep;
  return { ...lecture, steps: lecture.steps.with(place, next) };
}

export const withoutLectureStep = (lecture: Lecture, place: number): Lecture => ({
  ...lecture,
  steps: lecture.steps.toSpliced(place, 1),
});

/** A section's planned time is stored on its first slide, so removing that slide passes the time on to the next. */
export function withoutLectureSlide(lecture: Lecture, place: number): Lecture {
  const { minutes } = lecture.steps[place];
  const rest = withoutLectureStep(lecture, place);
  const next = rest.steps.at(place);
  return next?.type === 'chapter' && !next.minutes ? withEditedLectureStep(rest, place, { minutes }) : rest;
}

export function moveLectureStep(lecture: Lecture, from: number, to: number): Lecture {
  const step = lecture.steps[from];
  return { ...lecture, steps: lecture.steps.toSpliced(from, 1).toSpliced(to, 0, step) };
}

/** A step that was moved by the button of the row where it was. */
export interface LectureStepMove {
  readonly row: number;
  readonly by: -1 | 1;
  /** Where it is now. */
  readonly at: number;
  /** The steps since then. */
  readonly steps: Lecture['steps'];
}

/**
 * The step that a button moves. Rows change places under a resting pointer: pressed again, the same button still means
 * the step that it moved last.
 */
export function lectureStepToMove(
  { steps }: Lecture,
  row: number,
  by: LectureStepMove['by'],
  last: LectureStepMove | null,
): number {
  return last?.steps === steps && last.by === by && last.row === row ? last.at : row;
}

export const plannedLectureMinutes = ({ steps }: Lecture): number =>
  steps.reduce((sum, { minutes = 0 }) => sum + minutes, 0);

/** The minutes that somebody typed: rounded, within the limits; 0 for none. */
export function parseMinutes(text: string): number {
  const [number = '0'] = /\d+([.,]\d+)?/.exec(text) ?? [];
  return Math.min(LECTURE_LIMITS.minutes, Math.round(Number(number.replace(',', '.'))));
}
