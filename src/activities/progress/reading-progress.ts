/** Where the reader stopped in each chapter. */
import { STEP_COUNTS } from '../../content/step-counts';
import { isRecord, validEntries } from '../../engine/utils';
import { READING_KEY } from '../../store/stored-keys';
import { upgradeReadingPlaces } from '../../upgrade/storage';
import { progressRecord } from './progress-store';

export interface ReadingPosition {
  /** The step's ID. The field is called `cue` because saved progress uses that name. */
  readonly cue: string;
  /** The step's number, starting at 1. */
  readonly step: number;
}

export interface ReadingProgress {
  /** The most recently read chapter, or null if there's none yet. */
  readonly last: string | null;
  readonly places: Readonly<Record<string, ReadingPosition>>;
}

const NOTHING: ReadingProgress = { last: null, places: {} };

const record = progressRecord(READING_KEY, readingProgressOf);

export const { get: getReadingProgress, getSaved: getSavedReadingProgress, change: changeReadingProgress } = record;

/** Builds the reading progress from saved data, dropping anything invalid. */
export function readingProgressOf(saved: unknown): ReadingProgress {
  if (!isRecord(saved) || typeof saved.last !== 'string' || !isRecord(saved.places)) return NOTHING;
  return { last: saved.last, places: upgradeReadingPlaces(validEntries(saved.places, isPosition)) };
}

const isPosition = (value: unknown): value is ReadingPosition =>
  isRecord(value) && typeof value.cue === 'string' && typeof value.step === 'number';

/** Whether this place is the end of its chapter. */
export const isLastChapterStep = (chapter: string, place: ReadingPosition | undefined): boolean =>
  place !== undefined && place.step >= (STEP_COUNTS[chapter]?.steps ?? Number.POSITIVE_INFINITY);

/** Saves the current step. The first step is not worth resuming from, and a finished chapter stays finished. */
export function saveReadingStep(chapter: string, place: ReadingPosition): void {
  if (place.step > 1 && !isLastChapterStep(chapter, getReadingProgress().places[chapter]))
    moveReadingPlace(chapter, place);
}

export function moveReadingPlace(chapter: string, place: ReadingPosition): void {
  record.change(({ places }) => ({ last: chapter, places: { ...places, [chapter]: place } }));
}
