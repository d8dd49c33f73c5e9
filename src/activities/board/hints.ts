/** A puzzle's hints, in order: the author's written hints, the number of moves left to win, and a suggested move. */
import { type Advice, type BoardMove, formatMoves, type Puzzle } from '../../engine/board';

export type Hint =
  | { readonly type: 'words'; readonly text: string }
  /** The player asked for a hint, but the search is still running or has failed. */
  | { readonly type: 'searching' | 'failed' }
  | { readonly type: 'distance'; readonly moves: number }
  | { readonly type: 'move'; readonly move: BoardMove }
  | Extract<Advice, { type: 'none' }>;

export interface Hints {
  /** The hint currently on screen. */
  readonly hint: Hint | null;
  /** How many of the author's hints the player has seen. */
  readonly seen: number;
  /** The search result for the current position; null until the search finishes, or if it failed. */
  readonly advice: Advice | null;
}

const hintOf = (advice: Advice): Hint =>
  advice.type === 'way' ? { type: 'distance', moves: advice.moves.length } : advice;

/** Advances to the next hint. The author's hints start over if the search found no win or the puzzle is unwinnable. */
export function nextHint({ hint, seen, advice }: Hints, { task, isUnwinnable }: Puzzle): Hints {
  const written = task.hints ?? [];
  const read = hint?.type === 'none' || (isUnwinnable && seen === written.length) ? 0 : seen;
  if (read < written.length) return { hint: { type: 'words', text: written[read] }, seen: read + 1, advice };
  if (advice === null) return { hint: { type: 'searching' }, seen, advice };
  if (advice.type === 'way' && (hint?.type === 'distance' || hint?.type === 'move'))
    return { hint: { type: 'move', move: advice.moves[0] }, seen, advice };
  return { hint: hintOf(advice), seen, advice };
}

/**
 * Whether the search for a win should run. It starts with the first hint so that it can run while the player reads the
 * author's hints.
 */
export const needsAdvice = ({ hint, advice }: Hints): boolean =>
  advice === null && (hint?.type === 'words' || hint?.type === 'searching');

/** Adds the search result to the hints. `advice` is null if the search failed. */
export function withAdvice({ hint, seen }: Hints, advice: Advice | null): Hints {
  if (hint?.type !== 'searching') return { hint, seen, advice };
  return { hint: advice === null ? { type: 'failed' } : hintOf(advice), seen, advice };
}

/** Keeps the rest of the winning sequence if the player made the suggested move. Otherwise clears the hint. */
export function hintsAfter({ hint, seen, advice }: Hints, move: BoardMove | null): Hints {
  const follows = move !== null && hint?.type === 'move' && formatMoves([hint.move]) === formatMoves([move]);
  if (!follows || advice?.type !== 'way' || advice.moves.length === 1) return { hint: null, seen, advice: null };
  const rest: Advice = { type: 'way', moves: advice.moves.slice(1) };
  return { hint: hintOf(rest), seen, advice: rest };
}
