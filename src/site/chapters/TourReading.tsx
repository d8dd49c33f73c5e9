import { useState } from 'react';
import { type CoursePart, partEndingAt } from '../../content/course';
import type { Step } from '../../steps/step';
import { FIRST_VOTE, TOUR_ADDRESS } from '../../store/route';
import { hasProgress } from '../../store/stored-keys';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { ExerciseMenu, endsWithCode, PartCode, PartOffers, PartRule, usePreloadedEnding } from './lazy-ending';
import { ReadingFrame } from './ReadingFrame';
import { ReturnLink } from './ReturnLink';
import { waysAfterPart } from './story-end';
import { type ReadingProps, useReader } from './useReader';

/** A tour, which stops at the end of each part to state its rule and offer its exercises. */
export function TourReading(props: ReadingProps) {
  const reader = useReader(props);
  const { story, link, contents, player, index, step, words } = reader;
  const isNarrow = usePageLayout().form === 'narrow';
  const partEndedBy = ({ id }: Step) => partEndingAt(`${story.id}/${id}`);
  const part = partEndedBy(step);
  const returns = part !== undefined && reader.isDetour;
  const { end, skip } = part && !returns ? waysAfterPart(part, words) : { end: reader.wayBack };
  usePreloadedEnding(
    player.steps
      .slice(index, index + 4)
      .map(partEndedBy)
      .find(Boolean),
  );
  // A newcomer who arrives at the first vote is offered the whole tour once it's cast.
  const [isNewcomer] = useState(
    () => link.chapter === FIRST_VOTE.chapter && link.stepId === FIRST_VOTE.stepId && !hasProgress(),
  );
  return (
    <ReadingFrame
      reader={reader}
      wayOn={end}
      isEnd={part !== undefined}
      footnote={skip && <a href={skip.address}>{skip.label}</a>}
      className={part?.line && 'has-rule'}
      isApart={(one) => partEndedBy(one)?.line !== undefined}
      above={part?.line && <PartRule line={part.line} />}
    >
      {part && endsWithCode(part) && <PartCode tour={story} part={part.key} />}
      <ReturnLink {...reader} isLast={reader.isLast || returns} isLookedUp={reader.isLookedUp && part === undefined} />
      {isNewcomer && player.steps[index - 1]?.id === FIRST_VOTE.stepId && (
        <a href={TOUR_ADDRESS}>{words.texts.fromTheStart}</a>
      )}
      {part && <PartOffers part={part} contents={contents} skip={isNarrow ? skip : undefined} />}
    </ReadingFrame>
  );
}

/** The optional steps of a tour's part, which end with their own challenges and lead back to that part's end. */
export function AsideReading({ part, ...props }: ReadingProps & { readonly part: CoursePart }) {
  const reader = useReader(props);
  return (
    <ReadingFrame reader={reader} wayOn={reader.wayBack}>
      <ReturnLink {...reader} />
      {reader.isLast && part.afterAsides && (
        <ExerciseMenu exercises={part.afterAsides} from={reader.returnPlace} reading={[]} />
      )}
    </ReadingFrame>
  );
}
