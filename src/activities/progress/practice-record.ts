/** What the reader has read, tried and explained, with the dates. Kept in localStorage if available. Never throws. */
import { BOOK } from '../../content/book';
import { exerciseKeysOf, type PracticeRule, ruleOfExercise } from '../../content/practice-rules';
import { TOUR_OUTLINE } from '../../content/tour-outline';
import { isRecord } from '../../engine/utils';
import { loadFromStorage, saveToStorage } from '../../store/browser-storage';
import { isSavedByNewerVersion } from '../../store/storage-version';
import { PRACTICE_KEY as KEY } from '../../store/stored-keys';
import { isLastChapterStep, loadReadingProgress, type ReadingProgress } from './reading-progress';
import { type AttemptResult, type Attempts, RESULTS, withAttempt } from './schedule';

/** Only read, for the migration: a list of `TOUR/STEP`. */
const MISSED_TURNS_KEY = 'raftarium.missed-turns';
export const PRACTICE_VERSION = 1;

/** Her answer to the written question of a part. */
export interface Explanation {
  readonly text: string;
  /** The indexes of the marking points that she has ticked; null until she has seen them. */
  readonly ticked: readonly number[] | null;
  readonly at: number;
}

export interface PracticeRecord {
  /** When she first finished each part, by `TOUR/STEP` of its first step; 0 if that is not known. */
  readonly read: Readonly<Record<string, number>>;
  /** By the key of an exercise, or by `rule/ID`. */
  readonly attempts: Readonly<Record<string, Attempts>>;
  /** By part. */
  readonly explanations: Readonly<Record<string, Explanation>>;
  /** When she last finished a round of practice. */
  readonly practisedAt?: number;
}

export function loadPractice(): PracticeRecord {
  const saved = loadFromStorage(KEY);
  return isRecord(saved) ? practiceOf(saved) : migrated(loadReadingProgress(), loadFromStorage(MISSED_TURNS_KEY));
}

/** Returns whether the change was saved. */
export function changePractice(change: (record: PracticeRecord) => PracticeRecord): boolean {
  if (isSavedByNewerVersion(JSON.stringify(loadFromStorage(KEY)), PRACTICE_VERSION)) return false;
  return saveToStorage('localStorage', KEY, JSON.stringify({ version: PRACTICE_VERSION, ...change(loadPractice()) }));
}

/**
 * How she has fared with a rule. Older records and files know only exercises: then a miss stands for the rule, or else
 * the exercise that is due first.
 */
export function attemptsOfRule(rule: PracticeRule, { attempts }: PracticeRecord): Attempts | undefined {
  const own: Attempts | undefined = attempts[`rule/${rule.id}`];
  const tried = exerciseKeysOf(rule).flatMap((key) => attempts[key] ?? []);
  const miss = tried.find(({ result, at }) => result === 'wrong' && at > (own?.at ?? -1));
  return miss ?? own ?? tried.sort((a, b) => (a.due ?? Infinity) - (b.due ?? Infinity) || 0).at(0);
}

/** Counts for the exercise, and for its rule. */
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
  changePractice((record) => ({ ...record, practisedAt: Date.now() }));
}

/** @param kind of exercise */
export function forgetAttempts(kind: string): void {
  changePractice((record) => ({
    ...record,
    attempts: Object.fromEntries(Object.entries(record.attempts).filter(([key]) => !key.startsWith(`${kind}/`))),
  }));
}

/** The last step of a part marks it as read. Call this before the reading position moves, which the migration trusts. */
export function saveTourStep(tour: string, stepId: string): void {
  const part = BOOK.find((one) => one.tour === tour && one.steps.findLast((id) => !one.asides.includes(id)) === stepId);
  changePractice((record) => (part ? { ...record, read: { [part.key]: Date.now(), ...record.read } } : record));
}

export const saveExplanation = (part: string, explanation: Omit<Explanation, 'at'>): boolean =>
  changePractice((record) => ({
    ...record,
    explanations: { ...record.explanations, [part]: { ...explanation, at: Date.now() } },
  }));

/** The record of a reader who came before there was one. Her progress has no dates, so all of it is due. */
function migrated({ places }: ReadingProgress, missedTurns: unknown): PracticeRecord {
  const read = TOUR_OUTLINE.filter(({ tour, steps }) => {
    const all = TOUR_OUTLINE.flatMap((part) => (part.tour === tour ? part.steps : []));
    return isLastChapterStep(tour, places[tour]) || all.indexOf(places[tour]?.cue) >= all.indexOf(steps.at(-1) ?? '');
  });
  const missed = Array.isArray(missedTurns) ? missedTurns.filter((turn) => typeof turn === 'string') : [];
  return {
    read: Object.fromEntries(read.map(({ key }) => [key, 0])),
    attempts: Object.fromEntries(missed.map((turn) => [`turn/${turn}`, withAttempt(undefined, 'wrong', 0)])),
    explanations: {},
  };
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

const isAttempts = (value: unknown): value is Attempts =>
  isRecord(value) &&
  [value.count, value.at, value.rights, value.due === null ? 0 : value.due, value.missedAt ?? 0].every(isCount) &&
  RESULTS.some((result) => result === value.result);

const isExplanation = (value: unknown): value is Explanation =>
  isRecord(value) &&
  typeof value.text === 'string' &&
  isCount(value.at) &&
  (value.ticked === null || (Array.isArray(value.ticked) && value.ticked.every(isCount)));

const validEntries = <Value>(saved: unknown, isValid: (value: unknown) => value is Value): Record<string, Value> =>
  Object.fromEntries(
    Object.entries(isRecord(saved) ? saved : {}).filter((one): one is [string, Value] => isValid(one[1])),
  );

/** The valid parts of what was saved. */
export const practiceOf = (saved: Readonly<Record<string, unknown>>): PracticeRecord => ({
  read: validEntries(saved.read, isCount),
  attempts: validEntries(saved.attempts, isAttempts),
  explanations: validEntries(saved.explanations, isExplanation),
  ...(isCount(saved.practisedAt) && { practisedAt: saved.practisedAt }),
});
