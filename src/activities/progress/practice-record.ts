/** What the reader has read, tried and explained, with the dates. */
import { partWithStep } from '../../content/course';
import { exerciseKeysOf, type PracticeRule, ruleOfExercise } from '../../content/practice-rules';
import { isRecord, validEntries } from '../../engine/utils';
import { isCount, isIndexList } from '../../steps/playthrough';
import { storedJson } from '../../store/browser-storage';
import { PRACTICE_KEY } from '../../store/stored-keys';
import { practiceFromEarlierKeys } from '../../upgrade/storage';
import { progressRecord } from './progress-store';
import { getSavedReadingProgress, moveReadingPlace, type ReadingPosition } from './reading-progress';
import { type AttemptResult, type Attempts, RESULTS, withAttempt } from './schedule';

export const PRACTICE_VERSION = 1;

/** The reader's answer to a part's written question. */
export interface Explanation {
  readonly text: string;
  /** The indexes of the rubric points that the reader checked; null until the rubric has been shown. */
  readonly ticked: readonly number[] | null;
  readonly at: number;
}

export interface PracticeRecord {
  /** When the reader first finished each part (`TOUR/STEP`) or story (`story/ID`); 0 if the time is unknown. */
  readonly read: Readonly<Record<string, number>>;
  /** Keyed by an exercise's `key`, or by `rule/ID` for a rule. */
  readonly attempts: Readonly<Record<string, Attempts>>;
  /** The reader's written answers, keyed by course part. */
  readonly explanations: Readonly<Record<string, Explanation>>;
  /** When the reader last finished a practice round. */
  readonly practisedAt?: number;
}

const loadJson = (key: string) => storedJson(key, (saved) => saved).load();

export const { get: getPractice, change: changePractice } = progressRecord(
  PRACTICE_KEY,
  (saved) => practiceOf(isRecord(saved) ? saved : practiceFromEarlierKeys(getSavedReadingProgress().places, loadJson)),
  PRACTICE_VERSION,
);

/**
 * The reader's practice history for a rule. Older saved data only tracks individual exercises, so this returns the
 * first history that exists: that of an exercise missed since the rule was last practiced, the rule's own, or that of
 * the exercise that's due soonest.
 */
export function attemptsOfRule(rule: PracticeRule, { attempts }: PracticeRecord): Attempts | undefined {
  const own: Attempts | undefined = attempts[`rule/${rule.id}`];
  const tried = exerciseKeysOf(rule).flatMap((key) => attempts[key] ?? []);
  const miss = tried.find(({ result, at }) => result === 'wrong' && at > (own?.at ?? -1));
  return miss ?? own ?? tried.sort((a, b) => (a.due ?? Infinity) - (b.due ?? Infinity) || 0).at(0);
}

/** Records an attempt for the exercise and for its rule, if it has one. */
export function saveAttempt(exercise: string, result: AttemptResult): void {
  const [rule, now] = [ruleOfExercise(exercise), Date.now()];
  changePractice((record) => ({
    ...record,
    attempts: {
      ...record.attempts,
      [exercise]: withAttempt(record.attempts[exercise], result, now),
      ...(rule && { [`rule/${rule.id}`]: withAttempt(attemptsOfRule(rule, record), result, now) }),
    },
  }));
}

export function saveFinishedRound(): void {
  const practisedAt = Date.now();
  changePractice((record) => ({ ...record, practisedAt }));
}

/** Deletes the attempts at every exercise of one kind. */
export function forgetAttempts(kind: string): void {
  changePractice((record) => ({
    ...record,
    attempts: Object.fromEntries(Object.entries(record.attempts).filter(([key]) => !key.startsWith(`${kind}/`))),
  }));
}

/**
 * Saves the reader's place in a tour, and marks a part as read at its last required step. Rereading a part or looking
 * it up doesn't move the place.
 */
export function saveTourStep(tour: string, place: ReadingPosition, isLookup = false): void {
  const [part, now] = [partWithStep(tour, place.cue), Date.now()];
  if (part === undefined || part.key in getPractice().read) return;
  const isRead = part.steps.findLast((id) => !part.asides.includes(id)) === place.cue;
  // Save this record first, even if it's unchanged, or the upgrade would count every part before the place as read.
  changePractice((record) => (isRead ? { ...record, read: { [part.key]: now, ...record.read } } : record));
  if (!isLookup) moveReadingPlace(tour, place);
}

export const saveWatched = (story: string): boolean =>
  changePractice((record) => ({ ...record, read: { [story]: Date.now(), ...record.read } }));

export function saveExplanation(part: string, explanation: Omit<Explanation, 'at'>): boolean {
  const dated = { ...explanation, at: Date.now() };
  return changePractice((record) => ({ ...record, explanations: { ...record.explanations, [part]: dated } }));
}

const isAttempts = (value: unknown): value is Attempts =>
  isRecord(value) &&
  [value.count, value.at, value.rights, value.due === null ? 0 : value.due, value.missedAt ?? 0].every(isCount) &&
  RESULTS.some((result) => result === value.result);

const isExplanation = (value: unknown): value is Explanation =>
  isRecord(value) &&
  typeof value.text === 'string' &&
  isCount(value.at) &&
  (value.ticked === null || isIndexList(value.ticked));

/** Builds a practice record from saved data, dropping anything invalid. */
export const practiceOf = (saved: Readonly<Record<string, unknown>>): PracticeRecord => ({
  read: validEntries(saved.read, isCount),
  attempts: validEntries(saved.attempts, isAttempts),
  explanations: validEntries(saved.explanations, isExplanation),
  ...(isCount(saved.practisedAt) && { practisedAt: saved.practisedAt }),
});
