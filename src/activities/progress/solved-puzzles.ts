/** The puzzles that the reader has solved, each with its best move count. */

import { validEntries } from '../../engine/utils';
import { progressRecord } from './progress-store';

const solved = progressRecord('raftarium.puzzles', solvedPuzzlesOf);
/** The moves of the latest win in each puzzle, in URL format. The unwinnable puzzle's ending replays them. */
const games = progressRecord('raftarium.games', wonGamesOf);

/** Reads the solved puzzles from saved data, dropping anything invalid. */
export function solvedPuzzlesOf(saved: unknown): Readonly<Record<string, number>> {
  return validEntries(saved, (moves) => typeof moves === 'number');
}

export function wonGamesOf(saved: unknown): Readonly<Record<string, string>> {
  return validEntries(saved, (moves) => typeof moves === 'string');
}

export const solvedPuzzles = solved.get;
export const wonGames = games.get;

export function saveSolvedPuzzle(id: string, moves: number): void {
  solved.change((before) => ({ ...before, [id]: Math.min(moves, before[id] ?? moves) }));
}

export function saveWonGame(id: string, moves: string): void {
  games.change((before) => ({ ...before, [id]: moves }));
}

/** The winning moves for each solved puzzle. The string is empty if the moves weren't saved. */
export const solutions = (): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.keys(solvedPuzzles()).map((id) => [id, wonGames()[id] ?? '']));

/** A game that was won with moves from the hints is saved, but it doesn't count as solved. */
export function puzzleStatusOf(id: string): 'solved' | 'hinted' | undefined {
  if (id in solvedPuzzles()) return 'solved';
  return wonGames()[id] ? 'hinted' : undefined;
}
