/** Replays a winning game with all of Raft's rules turned on. */
import type { MoveOutcome } from './move-outcome';
import { type Position, positionAt } from './position';
import { type Game, gameAfter, type Puzzle } from './puzzle';

export interface RaftsGame {
  readonly start: Position;
  /**
   * The moves up to and including the first one whose effect differs. Ends early at a move that's no longer allowed.
   */
  readonly game: Game;
  /**
   * The number of the first move whose outcome differs, counting from 1. It may come before the move that Raft stops,
   * such as a restart that now remembers its vote.
   */
  readonly first: number;
}

/** Leaves out why a leader waits, because giving another reason isn't doing something different. */
const deedsOf = (outcome: MoveOutcome, ...ignored: string[]): string =>
  JSON.stringify(outcome, (key, value) => (key === 'waits' || ignored.includes(key) ? undefined : value));

/** The part of an outcome that decides whether the game can go on as before. Restarts and term numbers are ignored. */
const effectOf = (outcome: MoveOutcome): string => (outcome.type === 'restart' ? '' : deedsOf(outcome, 'term'));

/** Returns null if no replayed move has a different outcome, as in a puzzle that has no rule turned off. */
export function byRaftsRules(puzzle: Puzzle, own: Game): RaftsGame | null {
  const { run, time } = puzzle.start;
  const start = positionAt({ ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } }, time);
  let game: Game = [];
  let first = 0;
  for (const { move, outcome } of own) {
    const longer = gameAfter({ ...puzzle, start }, game, move);
    if (longer === null) break;
    game = longer;
    const instead = game[game.length - 1].outcome;
    if (deedsOf(instead) !== deedsOf(outcome)) first ||= game.length;
    if (effectOf(instead) !== effectOf(outcome)) break;
  }
  return first === 0 ? null : { start, game, first };
}
