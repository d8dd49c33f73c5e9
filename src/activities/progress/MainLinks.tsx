import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { roundAddress } from '../../store/route';
import { NextStepLink } from './NextStepLink';
import { isPracticeFirst, todaysRound } from './practice-round';
import { useProgress } from './progress';

/** Offers the next step in the course and today's practice. The one to do first is the main button. */
export function MainLinks() {
  const { offer } = useTexts(PROGRESS_TEXTS).practice;
  const progress = useProgress();
  const isFirst = isPracticeFirst(progress);
  const practice = todaysRound(progress).length > 0 && (
    <a className={`button button--${isFirst ? 'primary' : 'plain'} next-step`} href={roundAddress()}>
      {offer}
    </a>
  );
  return (
    <>
      {isFirst && practice}
      <NextStepLink className={`button button--${isFirst ? 'plain' : 'primary'}`} />
      {!isFirst && practice}
    </>
  );
}
