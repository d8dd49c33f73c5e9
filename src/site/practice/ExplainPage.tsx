/** A standalone page for the free-response question in one part of the course. */

import { useNextStep } from '../../activities/progress/useNextStep';
import { useWayOn } from '../../activities/progress/useWayOn';
import { findPart } from '../../content/course';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import { titleOfPart } from '../../store/texts/part-title';
import { PageHeading } from '../../views/layout/PageHeading';
import { PracticeFrame } from '../activity/PracticeFrame';
import { WrittenQuestion } from './WrittenQuestion';

interface ExplainPageProps {
  /** The part of the course, as `TOUR/STEP`. */
  readonly part: string;
  /** Where the reader continues afterward. */
  readonly from: string | undefined;
}

export function ExplainPage({ part: key, from }: ExplainPageProps) {
  const { language, pages } = useTexts();
  const texts = useTexts(PROGRESS_TEXTS).explain;
  const part = findPart(key);
  const wayOn = useWayOn(from);
  const { label, address } = useNextStep();
  return (
    <PracticeFrame page="explain" back="#learn" title={texts.title} place={part && titleOfPart(part, language)}>
      {part === undefined ? (
        <main className="practice-end">
          <PageHeading className="tour__sentence">{texts.noPart}</PageHeading>
          <a href="#learn">{pages.story.contents}</a>
        </main>
      ) : (
        <WrittenQuestion part={part} end={wayOn?.end ?? { label, go: () => navigate(address) }}>
          <a className="button button--plain" href={wayOn?.skip.address ?? '#learn'} onClick={wayOn?.skip.onClick}>
            {texts.later}
          </a>
        </WrittenQuestion>
      )}
    </PracticeFrame>
  );
}
