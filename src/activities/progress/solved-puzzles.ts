/** The puzzles that the reader has solved, each with its best move count. Kept in localStorage if available. */

import { validEntries } from '../../engine/utils';
import { storedJson } from '../../store/browser-storage';
import { wonGames } from '../board/won-games';

const stored = storedJson('raftarium.puzzles', solvedPuzzlesOf);

/** Reads the solved puzzles from saved data, dropping anything invalid. */
export function solvedPuzzlesOf(saved: unknown): Readonly<Record<string, number>> {
  return validEntries(saved, (moves) => typeof moves === 'number');
}

export const solvedPuzzles = (): Readonly<Record<string, number>> => stored.load();

export function saveSolvedPuzzle(id: string, moves: number): void {
  stored.update((solved) => ({ [id]: Math.min(moves, solved[id] ?? moves) }));
}

/** A game that was won with moves from the hints is saved, but it doesn't count as solved. */
export function puzzleStatusOf(id: string): 'solved' | 'hinted' | undefined {
  if (id in solvedPuzzles()) return 'solved';
  return wonGames([id])[id] === '' ? undefined : 'hinted';
}
