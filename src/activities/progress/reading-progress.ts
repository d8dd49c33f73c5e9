/** Where the reader stopped in each chapter, kept in localStorage if available. Never throws. */
import { STEP_COUNTS } from '../../content/step-counts';
import { isRecord } from '../../engine/utils';
import { type StorageArea, storedJson } from '../../store/browser-storage';
import { READING_KEY } from '../../store/stored-keys';

export interface ReadingPosition {
  /** The id of the step. Saved progress has it under this name. */
  readonly cue: string;
  /** From 1. */
  readonly step: number;
}

export interface ReadingProgress {
  /** The chapter that was read last; null: none yet. */
  readonly last: string | null;
  readonly places: Readonly<Record<string, ReadingPosition>>;
}

const NOTHING: ReadingProgress = { last: null, places: {} };

const stored = storedJson(READING_KEY, readingProgressOf);

export const loadReadingProgress = stored.load;

/** The valid parts of what was saved. */
export function readingProgressOf(saved: unknown): ReadingProgress {
  if (!isRecord(saved) || typeof saved.last !== 'string' || !isRecord(saved.places)) return NOTHING;
  return { last: saved.last, places: Object.fromEntries(Object.entries(saved.places).filter(hasPosition)) };
}

const hasPosition = (entry: [string, unknown]): entry is [string, ReadingPosition] =>
  isRecord(entry[1]) && typeof entry[1].cue === 'string' && typeof entry[1].step === 'number';

/** The former last steps of chapters that have grown since, so that they still count as read. */
const EARLIER_ENDS: Readonly<Record<string, string>> = {
  tour: 'end',
  'tour-2': 'end',
  'tour-3': 'end',
  'replicated-state': 'answer',
  majorities: 'odd',
  'log-replication': 'round',
  partition: 'end',
  reads: 'off-consul',
  snapshots: 'late',
  'lost-quorum': 'never',
  'staying-calm': 'never',
  'two-phase-commit': 'torn',
  paxos: 'slots',
  zab: 'like-raft',
  'viewstamped-replication': 'like-raft',
};

/** Whether this place is the end of its chapter. */
export function isLastChapterStep(chapter: string, place: ReadingPosition | undefined): boolean {
  if (place === undefined) return false;
  const steps = STEP_COUNTS[chapter]?.steps ?? Number.POSITIVE_INFINITY;
  return place.step >= steps || place.cue === EARLIER_ENDS[chapter];
}

/** Saves the current step. The first step is not worth resuming from, and a finished chapter stays finished. */
export function saveReadingStep(chapter: string, place: ReadingPosition, storage?: StorageArea): void {
  stored.update(({ places }) => {
    if (place.step < 2 || isLastChapterStep(chapter, places[chapter])) return undefined;
    return { last: chapter, places: { ...places, [chapter]: place } };
  }, storage);
}
