import { useState } from 'react';
import { findChapter } from '../../content/chapters';
import { findPart } from '../../content/course';
import { chapterAddress, LOOKUP, stepAddress } from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';
import { Button, Icon } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { linkItem } from '../shell/site-menu';
import { ChapterPicture, ChapterWords, FrozenChapterWords, knowsRoles, StepSource } from './chapter-parts';
import { ExerciseMenu } from './lazy-ending';
import { ReadingFrame } from './ReadingFrame';
import { ReturnLink } from './ReturnLink';
import { wayAfterChapter } from './story-end';
import { type Reader, type ReadingProps, useReader } from './useReader';

/**
 * A chapter, whose steps cite their sources and suggest what to try.
 *
 * @param isExcerpt whether it's only the range that a tour's part offers, which has no basics or challenges of its own
 */
export function ChapterReading({ isExcerpt, ...props }: ReadingProps & { readonly isExcerpt: boolean }) {
  const reader = useReader(props);
  const { story, player, index, step, words, wayBack, isLast, takeOver } = reader;
  const isNarrow = usePageLayout().form === 'narrow';
  const [isLost] = useState(reader.wanted < 0);
  const mayTakeOver = knowsRoles(step) && step.together === undefined;
  // The sandbox states the task, so here it's only offered.
  const hasTask = mayTakeOver && step.tryIt !== undefined;
  const basics = index === 0 && !isExcerpt && !wayBack ? findPart(story.basics ?? '') : undefined;
  const source = step.source && <StepSource source={step.source} />;
  const startTask = () => {
    // The task starts where this step ends, even if its animation is still playing.
    player.goTo(index);
    takeOver();
  };
  return (
    <ReadingFrame
      reader={reader}
      wayOn={wayBack ?? wayAfterChapter(story, words)}
      mayTakeOver={mayTakeOver}
      footnote={source}
      picture={<ChapterPicture player={player} onOpen={takeOver} />}
      Words={story.replacement === undefined ? ChapterWords : FrozenChapterWords}
    >
      {isLost && index === 0 && <p role="status">{words.pages.story.noSuchStep}</p>}
      {basics && (
        <a className="tour__offer" href={stepAddress(basics.key, LOOKUP)}>
          {words.texts.basics(titleOfPart(basics, words.language))}
        </a>
      )}
      {hasTask && (
        <Button
          className={isLast ? undefined : 'tour__offer'}
          variant="plain"
          icon={<Icon name="hand" size={18} />}
          onClick={startTask}
        >
          {words.pages.story.tryIt}
        </Button>
      )}
      {isNarrow && !(basics || hasTask || wayBack || isLast) && source}
      <ReturnLink {...reader} />
      {isLast && !isExcerpt && <ChapterChallenges {...reader} />}
    </ReadingFrame>
  );
}

/** The menu at the end of a chapter, with its challenges and a link to the steps that the main path skipped. */
function ChapterChallenges({ story, link: { chapter }, player, words, returnPlace }: Reader) {
  const challenges = findChapter(chapter)?.challenges;
  if (challenges === undefined) return null;
  const skipped = story.steps.find(({ id, isAside }) => isAside && !player.steps.some((one) => one.id === id));
  const whole = skipped && chapterAddress({ chapter, stepId: skipped.id });
  return (
    <ExerciseMenu
      exercises={challenges.map((id) => `challenge/${id}`)}
      from={returnPlace}
      reading={whole ? [linkItem('whole', words.texts.skippedSteps, whole)] : []}
    />
  );
}
