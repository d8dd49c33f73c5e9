/** The hints of a puzzle, in their order: the author's words, how many moves remain, and a move. */
import { type Advice, type BoardMove, formatMoves, type Puzzle } from '../../engine/board';

export type Hint =
  | { readonly type: 'words'; readonly text: string }
  /** She has asked, and the search has not answered yet, or could not be started. */
  | { readonly type: 'searching' | 'failed' }
  | { readonly type: 'distance'; readonly moves: number }
  | { readonly type: 'move'; readonly move: BoardMove }
  | Extract<Advice, { type: 'none' }>;

export interface Hints {
  /** What she is told. It stands until the next move. */
  readonly hint: Hint | null;
  /** How many of the author's hints she has seen. */
  readonly seen: number;
  /** What the search knows about her position; null until it has answered. */
  readonly advice: Advice | null;
}

const hintOf = (advice: Advice): Hint =>
  advice.type === 'way' ? { type: 'distance', moves: advice.moves.length } : advice;

/** Where no way is known, the author's hints begin again. */
export function nextHint({ hint, seen, advice }: Hints, { task, isDare }: Puzzle): Hints {
  const written = task.hints ?? [];
  const read = hint?.type === 'none' || (isDare && seen === written.length) ? 0 : seen;
  if (read < written.length) return { hint: { type: 'words', text: written[read] }, seen: read + 1, advice };
  if (advice === null) return { hint: { type: 'searching' }, seen, advice };
  if (advice.type === 'way' && (hint?.type === 'distance' || hint?.type === 'move'))
    return { hint: { type: 'move', move: advice.moves[0] }, seen, advice };
  return { hint: hintOf(advice), seen, advice };
}

/** The search begins with the first hint, so that it is ready when she has read the author's words. */
export const needsAdvice = ({ hint, advice }: Hints): boolean =>
  advice === null && (hint?.type === 'words' || hint?.type === 'searching');

/** @param advice null: the search could not be started */
export function withAdvice({ hint, seen }: Hints, advice: Advice | null): Hints {
  if (hint?.type !== 'searching') return { hint, seen, advice };
  return { hint: advice === null ? { type: 'failed' } : hintOf(advice), seen, advice };
}

/** If she has made the move that a hint named, the rest of that way stands. */
export function hintsAfter({ hint, seen, advice }: Hints, move: BoardMove | null): Hints {
  const follows = move !== null && hint?.type === 'move' && formatMoves([hint.move]) === formatMoves([move]);
  if (!follows || advice?.type !== 'way' || advice.moves.length === 1) return { hint: null, seen, advice: null };
  const rest: Advice = { type: 'way', moves: advice.moves.slice(1) };
  return { hint: hintOf(rest), seen, advice: rest };
}
