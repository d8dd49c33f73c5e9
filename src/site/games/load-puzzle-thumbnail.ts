import { pictureOfPuzzle, stepsOfPositions } from '../../activities/board/board-steps';
import { builtInPuzzle } from '../../activities/board/load-puzzle';
import { positionOf, replay } from '../../engine/board';
import { type Language, PUZZLE_TEXTS } from '../../i18n';
import { thumbnailOf } from '../shell/contents/load-thumbnail';

/** Most puzzles start from the same cluster, so a card shows the position that the player is trying to reach. */
export async function loadPuzzleThumbnail(language: Language, id: string) {
  const puzzle = builtInPuzzle(id, await PUZZLE_TEXTS.load(language), language);
  if (puzzle === null) throw new Error(`There is no puzzle ${id}.`);
  const goal = positionOf(puzzle, replay(puzzle, puzzle.solution ?? []));
  const picture = pictureOfPuzzle(puzzle);
  const size = picture.arrangement === 'rows' ? { width: 440, height: 70 * goal.hosts.length } : undefined;
  return thumbnailOf(stepsOfPositions([goal], picture)[0], { size });
}
