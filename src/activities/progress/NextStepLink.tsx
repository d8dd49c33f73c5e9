import './next-step.css';
import { CHAPTER_LIST_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { practiceAddress } from '../../store/route';
import { chapterNumberOf } from '../../store/texts/syllabus';
import { Icon } from '../../ui';
import { dueExercises } from './due-exercises';
import { nextStepOf } from './next-step';
import { useProgress } from './progress';

export interface NextStepLinkProps {
  readonly className: string;
}

/** Leads to what is due, or else on from where the reader is on the path. */
export function NextStepLink({ className }: NextStepLinkProps) {
  const words = useTexts(PROGRESS_TEXTS).next;
  const titles = useTexts(CHAPTER_LIST_TEXTS);
  const progress = useProgress();
  const due = dueExercises(progress).length;
  const next = nextStepOf(progress.reading, progress.answers);
  const label = () => {
    if (next.type === 'tour') return titles[next.id].title;
    if (next.type === 'test') return next.answered === 0 ? words.test : words.finishTest(next.answered + 1);
    return words.chapter(chapterNumberOf(next.id), titles[next.id].title);
  };
  return (
    <a className={`${className} next-step`} href={due > 0 ? practiceAddress() : next.address}>
      {due > 0 ? words.practise(due) : label()}
      <Icon name="next" />
    </a>
  );
}
