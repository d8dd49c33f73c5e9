import { STORY_CACHE } from '../../activities/chapter/load-story';
import { missedTurnsOf } from '../../activities/progress/missed-turns';
import { TOUR_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { partsOf } from '../../steps/parts';
import { chapterAddress } from '../../store/route';

/** Offers the missed turns of a tour again, each under the name of its part. They lead back to the tour's end. */
export function MissedTurns({ tour }: { readonly tour: string }) {
  const texts = useTexts(TOUR_TEXTS);
  const steps = useLocalizedResource(STORY_CACHE, tour).data?.steps;
  if (steps === undefined) return null;
  const missed = missedTurnsOf(tour);
  const from = `${tour}/${steps[steps.length - 1].id}`;
  const turns = partsOf(steps).flatMap(({ title, steps: ofPart }) =>
    ofPart.filter(({ id }) => missed.includes(id)).map(({ id }) => ({ id, title })),
  );
  if (turns.length === 0) return null;
  return (
    <p className="missed-turns wrap">
      {texts.missedTurns(turns.length)}
      {turns.map(({ id, title }) => (
        <a key={id} href={chapterAddress({ chapter: tour, stepId: id, from })}>
          {title}
        </a>
      ))}
    </p>
  );
}
