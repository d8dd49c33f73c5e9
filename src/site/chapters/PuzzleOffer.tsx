import { useEffect } from 'react';
import { saveTourStep } from '../../activities/progress/practice-record';
import { solvedPuzzles } from '../../activities/progress/solved-puzzles';
import { PUZZLES, puzzlesTaughtIn } from '../../content/puzzles';
import { TOURS } from '../../content/tours/catalogue';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import type { Step } from '../../steps/step';
import { explainAddress, puzzleAddress } from '../../store/route';

interface PuzzleOfferProps {
  readonly tour: string;
  readonly steps: readonly Step[];
  readonly index: number;
}

/** At the end of a part, the puzzle about its rule. The first tour ends in the first puzzle, and the last in the dare. */
export function PuzzleOffer({ tour, steps, index }: PuzzleOfferProps) {
  const texts = useTexts(TOUR_TEXTS);
  const stepId = steps[index].id;
  useEffect(() => saveTourStep(tour, stepId), [tour, stepId]);
  const next = steps.at(index + 1);
  if (next !== undefined && next.part === undefined) return null;
  const part = steps.slice(0, index + 1).findLastIndex((step) => step.part !== undefined);
  const ids = steps.slice(part, index + 1).map(({ id }) => id);
  const closing = tour === TOURS[0].id ? PUZZLES : PUZZLES.slice(-1);
  const taught = puzzlesTaughtIn(tour, ids);
  const offered = taught.length === 0 && next === undefined ? closing.map(({ id }) => id) : taught;
  const solved = solvedPuzzles();
  const puzzle = offered.find((id) => !(id in solved)) ?? offered.at(0);
  const from = next && `${tour}/${next.id}`;
  return (
    <>
      {puzzle && (
        <a className="button" href={puzzleAddress({ puzzle, from })}>
          {texts.breakIt}
        </a>
      )}
      <a className="button" href={explainAddress(`${tour}/${ids[0]}`, from)}>
        {texts.explainIt}
      </a>
    </>
  );
}
