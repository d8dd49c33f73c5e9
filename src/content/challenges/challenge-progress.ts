/** The user's progress as plain data, which is stored on the device and in files. */
import { isRecord, validEntries } from '../../engine/utils';
import { MAX_CHALLENGE_VARIANTS } from './variant-numbers';

export const ANSWER_CONFIDENCES = ['guess', 'fair', 'certain'] as const;
export type AnswerConfidence = (typeof ANSWER_CONFIDENCES)[number];

export interface ChallengeProgress {
  /**
   * The answered variants in the order they were answered, keyed by challenge and variant, as in "first-candidate.2".
   */
  readonly answers: SavedAnswers;
  /** The completed tasks and passed levels by ID, each with the URL hash of the user's run, starting with `#run=`. */
  readonly tasks: Readonly<Record<string, string>>;
  /** The IDs of challenges that are done because of a right answer in a backup, where this browser's answer was kept. */
  readonly solved?: readonly string[];
}

export type SavedAnswers = Readonly<Record<string, SavedAnswer>>;

interface SavedAnswer {
  /** Whether the first prediction was right. Later ones don't count, because the user has seen the answer. */
  readonly right: boolean;
  readonly confidence: AnswerConfidence;
  readonly times: number;
  /** Whether the latest answer in a quiz was right, which is what that quiz scored. */
  readonly inQuiz?: boolean;
}

export const EMPTY_CHALLENGE_PROGRESS: ChallengeProgress = { answers: {}, tasks: {} };

export const CHALLENGE_PROGRESS_FORMAT_VERSION = 1;
const NAME = /^[a-z0-9-]{1,40}(\.\d{1,2})?$/;

/** Records an answer. Answering the same variant again only increases its count. */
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

/** Records how a quiz scored an answer that has just been saved. */
export function progressWithQuizResult(progress: ChallengeProgress, name: string, inQuiz: boolean): ChallengeProgress {
  const known = progress.answers[name];
  return known === undefined
    ? progress
    : { ...progress, answers: { ...progress.answers, [name]: { ...known, inQuiz } } };
}

export function firstUnansweredVariant(id: string, answers: SavedAnswers): number {
  let variant = 1;
  while (variant < MAX_CHALLENGE_VARIANTS && answers[`${id}.${variant}`] !== undefined) variant++;
  return variant;
}

/** The next unanswered variant after this one, wrapping around. If all have been answered, it's the very next one. */
export function nextUnansweredVariant(id: string, variant: number, answers: SavedAnswers): number {
  const others = Array.from(
    { length: MAX_CHALLENGE_VARIANTS - 1 },
    (_, i) => ((variant + i) % MAX_CHALLENGE_VARIANTS) + 1,
  );
  return others.find((other) => answers[`${id}.${other}`] === undefined) ?? others[0];
}

/**
 * The newest saved answer to any variant of a challenge. Answering an older variant again doesn't make it the newest.
 */
export const latestAnswerOf = (id: string, answers: SavedAnswers): SavedAnswer | undefined =>
  Object.entries(answers).findLast(([name]) => name.startsWith(`${id}.`))?.[1];

/** Records a completed task. If it was already completed, the first link is kept. */
export function progressWithCompletedTask(progress: ChallengeProgress, id: string, link: string): ChallengeProgress {
  if (progress.tasks[id] !== undefined) return progress;
  return { ...progress, tasks: { ...progress.tasks, [id]: link } };
}

/**
 * Counts the variants answered and those right on the first try, overall and where the user was certain. It covers one
 * challenge, or all of them if `id` is null.
 */
export function challengeScoreOf({ answers }: ChallengeProgress, id: string | null = null) {
  const own = Object.entries(answers).filter(([name]) => id === null || name.startsWith(`${id}.`));
  const certain = own.filter(([, { confidence }]) => confidence === 'certain');
  const right = (list: typeof own) => list.filter(([, answered]) => answered.right).length;
  return { answered: own.length, right: right(own), certain: certain.length, certainRight: right(certain) };
}

/** The challenge's ID in the name of an answer. */
export const challengeOfAnswer = (name: string): string => name.split('.')[0];

/** The IDs of the challenges that are done, which takes one right answer in any browser. */
export const solvedChallenges = ({ answers, solved = [] }: Omit<ChallengeProgress, 'tasks'>): ReadonlySet<string> =>
  new Set([...solved, ...Object.keys(answers).flatMap((name) => (answers[name].right ? challengeOfAnswer(name) : []))]);

export const challengeProgressOf = (saved: unknown): ChallengeProgress =>
  isRecord(saved)
    ? {
        answers: validEntries(saved.answers, isAnswer),
        tasks: validEntries(saved.tasks, isLink),
        ...(Array.isArray(saved.solved) && {
          solved: saved.solved.filter((id) => typeof id === 'string' && NAME.test(id)),
        }),
      }
    : EMPTY_CHALLENGE_PROGRESS;

const isAnswer = (value: unknown, name: string): value is SavedAnswer =>
  NAME.test(name) &&
  isRecord(value) &&
  typeof value.right === 'boolean' &&
  ANSWER_CONFIDENCES.some((one) => one === value.confidence) &&
  Number.isInteger(value.times) &&
  Number(value.times) >= 1 &&
  (value.inQuiz === undefined || typeof value.inQuiz === 'boolean');

const isLink = (value: unknown, name: string): value is string =>
  NAME.test(name) && typeof value === 'string' && value.startsWith('#run=');
