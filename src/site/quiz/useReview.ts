import { nextStepOf } from '../../activities/progress/next-step';
import { useProgress } from '../../activities/progress/progress';
import { answerTo, nextToReview } from '../../activities/progress/self-test';
import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { quizReviewAddress, type WorksheetItem } from '../../content/challenges/worksheet-items';

export const REVIEW_DONE = 'done';

/**
 * A quiz's missed questions. `next` leads to one that still needs review, or else to the course's closing screen. It's
 * null if there's nothing to review and the course isn't finished.
 */
export function useReview<Item extends WorksheetItem>(questions: readonly Item[], answers: SavedAnswers) {
  const progress = useProgress();
  const isCourseFinished = nextStepOf(progress).type === 'finished';
  const place = nextToReview(questions, answers)?.id ?? (isCourseFinished ? REVIEW_DONE : null);
  return {
    isCourseFinished,
    missed: questions.filter((item) => answerTo(item, answers)?.right === false),
    next: place === null ? null : { address: quizReviewAddress(questions, place), isEnd: place === REVIEW_DONE },
  };
}
