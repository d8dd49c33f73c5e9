import { oncePerPlaythrough, type Playthrough } from '../../steps/playthrough';
import { wasShownMove } from '../board/saved-game';
import { saveAttempt } from './practice-record';
import type { AttemptResult } from './schedule';
import { saveSolvedPuzzle } from './solved-puzzles';

/** Records a win. If the hints revealed a move, the puzzle doesn't count as solved and comes up again in practice. */
export function gradePuzzle(playthrough: Playthrough, id: string, moves: number): AttemptResult {
  const result = wasShownMove(playthrough) ? 'skipped' : 'right';
  if (result === 'right') saveSolvedPuzzle(id, moves);
  oncePerPlaythrough(playthrough, 'graded', () => saveAttempt(`puzzle/${id}`, result));
  return result;
}
