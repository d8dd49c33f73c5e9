import './next-step.css';
import { CHAPTER_LIST_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { chapterNumberOf } from '../../store/texts/syllabus';
import { Icon } from '../../ui';
import { useChallengeProgress } from '../challenge/progress-store';
import { nextStepOf } from './next-step';
import { loadReadingProgress } from './reading-progress';

export interface NextStepLinkProps {
  readonly className: string;
}

/** Leads on from where the reader is on the path. */
export function NextStepLink({ className }: NextStepLinkProps) {
  const words = useTexts(PROGRESS_TEXTS).next;
  const titles = useTexts(CHAPTER_LIST_TEXTS);
  const reading = loadReadingProgress();
  const next = nextStepOf(reading, useChallengeProgress().answers);
  const label = () => {
    if (next.type === 'tour') return titles[next.id].title;
    if (next.type === 'test') return next.answered === 0 ? words.test : words.finishTest(next.answered + 1);
    if (next.type === 'mistakes') return words.mistakes(next.count);
    return words.chapter(chapterNumberOf(next.id), titles[next.id].title);
  };
  return (
    <a className={`${className} next-step`} href={next.address}>
      {label()}
      <Icon name="next" />
    </a>
  );
}
