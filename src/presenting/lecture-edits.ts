/** Edits of a saved lecture. */

import { isReadyLecture } from '../content/tours/catalog';
import { LECTURE_LIMITS, type Lecture, type LectureStep } from '../engine/share/lecture-file';

export interface LectureStepEdit {
  /** Only for text steps. */
  readonly title?: string;
  /** The source of a scenario step. */
  readonly text?: string;
  readonly minutes?: number;
  readonly caption?: string;
  readonly notes?: string;
}

/** Edits a step's text and duration. Empty values are omitted, so that equal lectures have equal links. */
export function withEditedLectureStep(lecture: Lecture, place: number, words: LectureStepEdit): Lecture {
  const { minutes, caption, notes, ...step } = { ...lecture.steps[place], ...words };
  // A ready-made slide comes with notes, so it has to record that they were cleared.
  const isCleared = notes === '' && 'chapter' in step && isReadyLecture(step.chapter);
  const next = {
    ...step,
    ...(minutes ? { minutes } : {}),
    ...(caption ? { caption } : {}),
    ...(notes || isCleared ? { notes } : {}),
  } as LectureStep;
  return { ...lecture, steps: lecture.steps.with(place, next) };
}

export const withoutLectureStep = (lecture: Lecture, place: number): Lecture => ({
  ...lecture,
  steps: lecture.steps.toSpliced(place, 1),
});

/**
 * Removes a slide. A section's planned time is stored on its first slide, so the time passes to the next step if that's
 * a chapter step with no time of its own.
 */
export function withoutLectureSlide(lecture: Lecture, place: number): Lecture {
  const { minutes } = lecture.steps[place];
  const rest = withoutLectureStep(lecture, place);
  const next = rest.steps.at(place);
  return next?.type === 'chapter' && !next.minutes ? withEditedLectureStep(rest, place, { minutes }) : rest;
}

export const isSame = <Value extends Lecture | LectureStep>(one: Value, other: Value): boolean =>
  JSON.stringify(one) === JSON.stringify(other);

const withoutWords = ({ minutes: _, caption: __, notes: ___, ...step }: LectureStep): LectureStep => step;

/**
 * Finds a step in a later version of its lecture. Steps have no IDs, so this looks for an equal step and then for a
 * reworded one. Returns -1 if the step is gone or can't be told apart from a similar one.
 */
export function placeInLaterVersion(before: Lecture['steps'], at: number, later: Lecture['steps']): number {
  const placeAmong = (matches: (step: LectureStep, otherVersion: Lecture['steps']) => boolean) => {
    const from = before.flatMap((step, i) => (matches(step, later) ? i : []));
    const to = later.flatMap((step, i) => (matches(step, before) ? i : []));
    return from.length === to.length ? to[from.indexOf(at)] : undefined;
  };
  const isAlike = (step: LectureStep) => isSame(withoutWords(step), withoutWords(before[at]));
  return (
    placeAmong((step) => isSame(step, before[at])) ??
    placeAmong((step, others) => isAlike(step) && !others.some((other) => isSame(step, other))) ??
    -1
  );
}

/** Puts a removed step back beside its nearest neighbor without undoing later edits. Null if the lecture is full. */
export function restoreLectureStep(
  before: Lecture,
  at: number,
  latest: Lecture,
): { lecture: Lecture; at: number } | null {
  if (latest.steps.length >= LECTURE_LIMITS.steps) return null;
  const step = before.steps[at];
  const rest = withoutLectureStep(before, at).steps;
  const placeOf = (i: number) => placeInLaterVersion(rest, i, latest.steps);
  const distance = (i: number) => (i < at ? at - 1 - i : i - at);
  const neighbor = [...rest.keys()].sort((a, b) => distance(a) - distance(b)).find((i) => placeOf(i) >= 0);
  const place = neighbor === undefined ? Math.min(at, latest.steps.length) : placeOf(neighbor) + Number(neighbor < at);
  const heir = step.minutes && at < rest.length && !rest[at].minutes ? placeOf(at) : -1;
  const hasInherited = heir >= 0 && latest.steps[heir].minutes === step.minutes;
  const { name, steps } = hasInherited ? withEditedLectureStep(latest, heir, { minutes: 0 }) : latest;
  return { lecture: { name, steps: steps.toSpliced(place, 0, step) }, at: place };
}

export function moveLectureStep(lecture: Lecture, from: number, to: number): Lecture {
  const step = lecture.steps[from];
  return { ...lecture, steps: lecture.steps.toSpliced(from, 1).toSpliced(to, 0, step) };
}

/** The last move made with a row's up or down button. `row` is the row of that button. */
export interface LectureStepMove {
  readonly row: number;
  readonly by: -1 | 1;
  /** The step's index after the move. */
  readonly at: number;
  /** The lecture's steps right after the move, for detecting later edits. */
  readonly steps: Lecture['steps'];
}

/**
 * The index of the step that an up or down button should move. Rows swap places while the pointer stays put, so
 * clicking the same button again keeps moving the same step.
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

/** Parses a number of minutes, rounding it and clamping it to the allowed range. Returns 0 if there's no number. */
export function parseMinutes(text: string): number {
  const [number = '0'] = /\d+([.,]\d+)?/.exec(text) ?? [];
  return Math.min(LECTURE_LIMITS.minutes, Math.round(Number(number.replace(',', '.'))));
}
