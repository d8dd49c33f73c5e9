/** A won game once more, with all rules on. */
import type { MoveOutcome } from './move-outcome';
import { type Position, positionAt } from './position';
import { type Game, type Puzzle, withMove } from './puzzle';

export interface RaftsGame {
  readonly start: Position;
  /** Up to the move that Raft stops. */
  readonly game: Game;
  /** The number of the first move that goes differently, from 1. That may be a restart, which stops nothing yet. */
  readonly first: number;
}

/** What a move does to others: neither what a restart remembers, nor the number of a term. */
const effectOf = (outcome: MoveOutcome): string =>
  outcome.type === 'restart' ? '' : JSON.stringify(outcome, (key, value) => (key === 'term' ? undefined : value));

/** Null if no move goes differently, as in a puzzle that has no rule off. */
export function byRaftsRules(puzzle: Puzzle, own: Game): RaftsGame | null {
  const { run, time } = puzzle.start;
  const start = positionAt({ ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } }, time);
  let game: Game = [];
  let first = 0;
  for (const { move, outcome } of own) {
    const longer = withMove({ ...puzzle, start }, game, move);
    if (longer === null) break;
    game = longer;
    const instead = game[game.length - 1].outcome;
    if (JSON.stringify(instead) !== JSON.stringify(outcome)) first ||= game.length;
    if (effectOf(instead) !== effectOf(outcome)) break;
  }
  return first === 0 ? null : { start, game, first };
}
