import { FailureLine } from './lazy-ending';
import { ReadingFrame } from './ReadingFrame';
import { ReturnLink } from './ReturnLink';
import { wayAfterLesson } from './story-end';
import { type ReadingProps, useReader } from './useReader';

/** A lesson outside the course, such as a failure story or one that an instructor wrote. */
export function LessonReading(props: ReadingProps) {
  const reader = useReader(props);
  const { story, step, words, wayBack } = reader;
  return (
    <ReadingFrame
      reader={reader}
      wayOn={wayBack ?? wayAfterLesson(story.id, words)}
      className={step.code && 'has-code'}
      above={step.code && <FailureLine step={step} />}
    >
      <ReturnLink {...reader} />
    </ReadingFrame>
  );
}
