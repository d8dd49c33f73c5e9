import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { titleOfPart } from '../../store/texts/part-title';
import { nextStepOf } from './next-step';
import { useProgress } from './progress';
import { quizInProgress } from './quiz-score';

/** The label and URL of the button that takes the reader to their next step in the course. */
export function useNextStep(): { readonly label: string; readonly address: string } {
  const { language } = useTexts();
  const { next: words, course } = useTexts(PROGRESS_TEXTS);
  const progress = useProgress();
  const next = quizInProgress(progress.answers) ?? nextStepOf(progress);
  const labelOf = () => {
    switch (next.type) {
      case 'begin':
        return words.begin;
      case 'part':
        return words.goOn(titleOfPart(next.part, language));
      case 'firstTest':
        return course.test;
      case 'test':
        return words.finishTest(next.answered + 1);
      case 'review':
        return words.review;
      case 'finished':
        return words.puzzles;
    }
  };
  return { label: labelOf(), address: next.address };
}
