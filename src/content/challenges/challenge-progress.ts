/** The user's progress as plain data. Stored on the device and in files. */
import { isRecord } from '../../engine/utils';
import { MAX_CHALLENGE_VARIANTS } from './variant-numbers';

export const ANSWER_CONFIDENCES = ['guess', 'fair', 'certain'] as const;
export type AnswerConfidence = (typeof ANSWER_CONFIDENCES)[number];

export interface ChallengeProgress {
  /** Answered variants, by challenge and variant number: "first-candidate.2". In the order of answering. */
  readonly answers: SavedAnswers;
  /** Completed tasks by id, each with the part of the link to the user's run after the `#`. */
  readonly tasks: Readonly<Record<string, string>>;
}

export type SavedAnswers = Readonly<Record<string, SavedAnswer>>;

interface SavedAnswer {
  /** Whether the first prediction was right. Later ones do not count: the user has seen the answer. */
  readonly right: boolean;
  readonly confidence: AnswerConfidence;
  readonly times: number;
}

export const EMPTY_CHALLENGE_PROGRESS: ChallengeProgress = { answers: {}, tasks: {} };

export const CHALLENGE_PROGRESS_FORMAT_VERSION = 1;
const NAME = /^[a-z0-9-]{1,40}(\.\d{1,2})?$/;

/** Adds an answer. */
export function progressWithAnswer(
  progress: ChallengeProgress,
  name: string,
  right: boolean,
  confidence: AnswerConfidence,
): ChallengeProgress {
  const known = progress.answers[name];
  const answered = known === undefined ? { right, confidence, times: 1 } : { ...known, times: known.times + 1 };
  return { ...progress, answers: { ...progress.answers, [name]: answered } };
}

export function firstUnansweredVariant(id: string, answers: SavedAnswers): number {
  let variant = 1;
  while (variant < MAX_CHALLENGE_VARIANTS && answers[`${id}.${variant}`] !== undefined) variant++;
  return variant;
}

/** The answer to the variant of a challenge that was met last. */
export const latestAnswerOf = (id: string, answers: SavedAnswers): SavedAnswer | undefined =>
  Object.entries(answers).findLast(([name]) => name.startsWith(`${id}.`))?.[1];

/** Adds a completed task. The first link is kept. */
export function progressWithCompletedTask(progress: ChallengeProgress, id: string, link: string): ChallengeProgress {
  if (progress.tasks[id] !== undefined) return progress;
  return { ...progress, tasks: { ...progress.tasks, [id]: link } };
}

export interface ChallengeScore {
  /** Number of answered variants, and of those whose first prediction was right. */
  readonly answered: number;
  readonly right: number;
  /** The same for answers that the user was certain of. */
  readonly certain: number;
  readonly certainRight: number;
}

/** The score of one challenge over its variants, or of all challenges without an id. */
export function challengeScoreOf({ answers }: ChallengeProgress, id: string | null = null): ChallengeScore {
  const own = Object.entries(answers).filter(([name]) => id === null || name.startsWith(`${id}.`));
  const certain = own.filter(([, { confidence }]) => confidence === 'certain');
  const right = (list: typeof own) => list.filter(([, answered]) => answered.right).length;
  return { answered: own.length, right: right(own), certain: certain.length, certainRight: right(certain) };
}

/** The valid parts of saved progress. */
export const challengeProgressOf = (saved: unknown): ChallengeProgress =>
  isRecord(saved)
    ? { answers: pick(saved.answers, readAnswer), tasks: pick(saved.tasks, readLink) }
    : EMPTY_CHALLENGE_PROGRESS;

function pick<Value>(kept: unknown, read: (value: unknown) => Value | null): Record<string, Value> {
  const found: Record<string, Value> = {};
  if (!isRecord(kept)) return found;
  for (const [name, value] of Object.entries(kept)) {
    const one = NAME.test(name) ? read(value) : null;
    if (one !== null) found[name] = one;
  }
  return found;
}

function readAnswer(value: unknown): SavedAnswer | null {
  if (!isRecord(value)) return null;
  const confidence = ANSWER_CONFIDENCES.find((one) => one === value.confidence);
  const { right, times } = value;
  if (confidence === undefined || typeof right !== 'boolean') return null;
  if (typeof times !== 'number' || !Number.isInteger(times) || times < 1) return null;
  return { right, confidence, times };
}

function readLink(value: unknown): string | null {
  return typeof value === 'string' && value.startsWith('#run=') ? value : null;
}
