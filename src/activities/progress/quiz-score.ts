/** Scores a quiz from its playthrough. Saved answers fill in for questions answered earlier or in another tab. */
import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { parseWorksheet, type WorksheetItem } from '../../content/challenges/worksheet-items';
import { isRecord } from '../../engine/utils';
import { isCount } from '../../steps/playthrough';
import { playthroughsInProgress } from './saved-playthroughs';
import { answerTo } from './self-test';

/** A quiz's playthrough is named after its URL hash. */
export const QUIZ_PREFIX = '#quiz=';

/** Both fields are keyed by challenge ID. */
export interface QuizScore {
  /** How often the reader had answered each question before. Omits the questions that this playthrough doesn't ask. */
  readonly timesBefore: Readonly<Record<string, number>>;
  readonly results: Readonly<Record<string, boolean>>;
}

export const isQuizScore = (value: unknown): value is QuizScore =>
  isRecord(value) &&
  isRecord(value.results) &&
  isRecord(value.timesBefore) &&
  Object.values(value.timesBefore).every(isCount);

/** The index of the first unanswered question, or the number of questions if there's none. */
export function firstUnanswered(questions: readonly WorksheetItem[], answers: SavedAnswers): number {
  const index = questions.findIndex((item) => !answerTo(item, answers));
  return index < 0 ? questions.length : index;
}

export function startScore(questions: readonly WorksheetItem[], saved: SavedAnswers): QuizScore {
  const asked = questions.slice(firstUnanswered(questions, saved));
  return {
    timesBefore: Object.fromEntries(asked.map((item) => [item.id, answerTo(item, saved)?.times ?? 0])),
    results: {},
  };
}

/** The answers that count in this playthrough. Their `times` leave out what came before it. */
export function answersInQuiz(
  questions: readonly WorksheetItem[],
  { timesBefore, results }: QuizScore,
  saved: SavedAnswers,
): SavedAnswers {
  return Object.fromEntries(
    questions.flatMap(({ id, variant }) => {
      const { right = false, inQuiz, confidence = 'fair', times: total = 0 } = answerTo({ id, variant }, saved) ?? {};
      const times = Math.max(total - (timesBefore[id] ?? 0), id in results ? 1 : 0);
      return times === 0 ? [] : [[`${id}.${variant}`, { right: results[id] ?? inQuiz ?? right, confidence, times }]];
    }),
  );
}

/** The last quiz that the reader worked on today in this tab, unless they finished it. */
export function quizInProgress(saved: SavedAnswers) {
  for (const {
    name,
    values: { score },
  } of playthroughsInProgress().reverse()) {
    if (!isQuizScore(score) || Object.keys(score.results).length === 0) continue;
    const questions = parseWorksheet(name.slice(QUIZ_PREFIX.length));
    const answered = firstUnanswered(questions, answersInQuiz(questions, score, saved));
    return answered < questions.length ? ({ type: 'test', address: name, answered } as const) : undefined;
  }
  return undefined;
}
