import { useSyncExternalStore } from 'react';
import { solvedPuzzles } from '../../activities/progress/solved-puzzles';
import { PUZZLES, puzzlesTaughtIn } from '../../content/puzzles';
import { TOURS } from '../../content/tours/catalogue';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import { toldStepIndex } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { sequelOf } from '../../steps/turns';
import { explainAddress, puzzleAddress } from '../../store/route';

/**
 * At the end of a part, the puzzle about its rule, and its written question. The first tour ends in the first puzzle, and
 * the last in the dare.
 */
export function PartOffers({ tour, player }: { readonly tour: string; readonly player: StepPlayer }) {
  const texts = useTexts(TOUR_TEXTS);
  const position = useSyncExternalStore(player.subscribe, player.position);
  const { steps } = player;
  const index = toldStepIndex(position);
  const next = steps.at(index + 1);
  if ((next !== undefined && next.part === undefined) || sequelOf(steps, position) !== null) return null;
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
