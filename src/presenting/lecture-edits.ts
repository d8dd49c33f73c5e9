/** The edits of a saved lecture, which the editor and the Edit slide dialog share. */

import { isReadyLecture } from '../content/tours/catalog';
import {
  type IdentifiedStep,
  LECTURE_LIMITS,
  type Lecture,
  type LectureStep,
  presentedScenarioOf,
  questionSourceOf,
  unsplitId,
  withoutIdentity,
} from '../engine/share/lecture-file';
import type { SlideStep } from './plan/lecture-plan';

export interface LectureStepEdit {
  /** Only for text steps. */
  readonly title?: string;
  /** The source of a scenario step. */
  readonly text?: string;
  /** Ties a scenario step to a saved scenario, or unties it if this is given as undefined. */
  readonly savedAs?: string | undefined;
  readonly minutes?: number;
  readonly caption?: string;
  readonly notes?: string;
}

/**
 * Edits a step's text and duration. Empty values are omitted, so that equal lectures have equal links. Every change to
 * a scenario's text has to go through here, or its polls lose their votes.
 */
export function withEditedLectureStep(lecture: Lecture, place: number, words: LectureStepEdit): Lecture {
  const before = lecture.steps[place];
  const { minutes, caption, notes, ...step } = { ...before, ...words };
  const isRewritten = before.type === 'scenario' && (words.text ?? before.text) !== before.text;
  // A ready-made slide comes with notes, so it has to record that they were cleared.
  const isCleared = notes === '' && 'chapter' in step && isReadyLecture(step.chapter);
  const next = {
    ...step,
    ...(isRewritten && { presented: before.presented ?? presentedScenarioOf(before.text) }),
    ...(minutes ? { minutes } : {}),
    ...(caption ? { caption } : {}),
    ...(notes || isCleared ? { notes } : {}),
  } as IdentifiedStep;
  return { ...lecture, steps: lecture.steps.with(place, next) };
}

const randomNumber = (): number => crypto.getRandomValues(new Uint32Array(1))[0];

/**
 * The ID and `repeat` are random, so that a new step is never mistaken for a removed one or for one that another tab
 * added, and never gets its votes.
 */
const identifyNewStep = (step: LectureStep): IdentifiedStep => ({
  id: randomNumber().toString(36),
  ...(questionSourceOf(step) !== null && { repeat: 2 + (randomNumber() % (LECTURE_LIMITS.repeat - 1)) }),
  ...withoutIdentity(step),
});

export const withAppendedSteps = (lecture: Lecture, added: readonly LectureStep[]): Lecture =>
  withInsertedSteps(lecture, lecture.steps.length, added, null).lecture;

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
  return {
    lecture: { ...lecture, steps: lecture.steps.toSpliced(at, 0, ...added.map(identifyNewStep)) },
    at,
  };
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

const editedFieldsOf = (value: Lecture | LectureStep): string =>
  JSON.stringify(value, (key, field) => (key === 'presented' || key === 'savedAs' ? undefined : field));

/** Ignores `presented`, because presenting a lecture doesn't count as editing it, and `savedAs`, which links omit. */
export const isSame = <Value extends Lecture | LectureStep>(one: Value, other: Value): boolean =>
  editedFieldsOf(one) === editedFieldsOf(other);

/** The index of the step with this ID, or -1. */
const placeOfStep = ({ steps }: Lecture, id: string): number => steps.findIndex((step) => step.id === id);

/** Puts a removed step back beside its nearest neighbor without undoing later edits. Null if the lecture is full. */
export function restoreLectureStep(
  before: Lecture,
  at: number,
  latest: Lecture,
): { lecture: Lecture; at: number } | null {
  const step = before.steps[at];
  // Another tab may have brought the step back already, on its own or as a whole part.
  const back = latest.steps.findIndex(({ id }) => [id, unsplitId(id)].includes(step.id) || id === unsplitId(step.id));
  if (back >= 0) return { lecture: latest, at: back };
  if (latest.steps.length >= LECTURE_LIMITS.steps) return null;
  const rest = before.steps.toSpliced(at, 1);
  const placeOf = (i: number) => placeOfStep(latest, rest[i].id);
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
