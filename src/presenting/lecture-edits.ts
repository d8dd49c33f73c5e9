/** The edits of a saved lecture, which the editor and the Edit slide dialog share. */

import { isReadyLecture } from '../content/tours/catalog';
import { LECTURE_LIMITS, type Lecture, type LectureStep } from '../engine/share/lecture-file';
import type { SlideStep } from './plan/lecture-plan';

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

/**
 * Inserts steps at `place`, or just after it if they would come between a question and its answer.
 *
 * @param before the slide of the step before `place`
 */
export function withInsertedSteps(
  lecture: Lecture,
  place: number,
  added: readonly LectureStep[],
  before: SlideStep | null | undefined,
): { lecture: Lecture; at: number } {
  const next = lecture.steps.at(place);
  const at = next?.type === 'chapter' && next.cue === before?.answerId ? place + 1 : place;
  return { lecture: { ...lecture, steps: lecture.steps.toSpliced(at, 0, ...added) }, at };
}

/**
 * A section's planned time is stored on its first slide. When that's removed, the time passes to the section's next
 * slide that has none of its own. Returns that step's index, or -1.
 */
function heirOf(steps: Lecture['steps'], place: number): number {
  const removed = steps[place];
  if (removed.type !== 'chapter' || !removed.minutes) return -1;
  const isOfSection = (step: LectureStep) =>
    step.type === 'chapter' && step.chapter === removed.chapter && !step.cue.endsWith('-opening');
  const heir = steps.findIndex(
    (step, i) => i > place && step.type === 'chapter' && !(step.minutes && isOfSection(step)),
  );
  return heir >= 0 && isOfSection(steps[heir]) ? heir : -1;
}

export function withoutLectureStep(lecture: Lecture, place: number): Lecture {
  const heir = heirOf(lecture.steps, place);
  const { minutes } = lecture.steps[place];
  const { name, steps } = heir < 0 ? lecture : withEditedLectureStep(lecture, heir, { minutes });
  return { name, steps: steps.toSpliced(place, 1) };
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
  const formerHeir = heirOf(before.steps, at);
  const heir = formerHeir < 0 ? -1 : placeOf(formerHeir - 1);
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
