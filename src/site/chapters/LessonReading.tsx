import { useEffect } from 'react';
import { saveWatched } from '../../activities/progress/practice-record';
import { useRulePath } from '../../activities/progress/useRulePath';
import { failureKeyOf, isFailureStory } from '../../content/tours/catalog';
import { FailureLine } from './lazy-ending';
import { ReadingFrame } from './ReadingFrame';
import { ReturnLink } from './ReturnLink';
import { wayAfterLesson } from './story-end';
import { type ReadingProps, useReader } from './useReader';

/** A lesson outside the course, such as a failure story or one that an instructor wrote. */
export function LessonReading(props: ReadingProps) {
  const reader = useReader(props);
  const { story, link, step, words, wayBack, isLast } = reader;
  const key = failureKeyOf(link.chapter);
  const path = useRulePath(key, link.from);
  const isWatched = isLast && isFailureStory(story.id);
  useEffect(() => void (isWatched && saveWatched(key)), [isWatched, key]);
  const wayOn = path?.end ?? wayBack ?? wayAfterLesson(story.id, words);
  return (
    <ReadingFrame
      reader={reader}
      wayOn={wayOn}
      className={step.code && 'has-code'}
      above={step.code && <FailureLine step={step} />}
    >
      <ReturnLink {...reader} isLast={isLast && wayOn?.label === wayBack?.label} />
    </ReadingFrame>
  );
}
