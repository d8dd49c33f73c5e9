/** The puzzles that the reader has solved, each with her fewest moves. Kept in localStorage if available. */
import { isRecord } from '../../engine/utils';
import { browserStorage, saveToStorage } from '../../store/browser-storage';

const KEY = 'raftarium.puzzles';

export function solvedPuzzles(): Readonly<Record<string, number>> {
  try {
    const saved: unknown = JSON.parse(browserStorage('localStorage')?.getItem(KEY) ?? '{}');
    const entries = Object.entries(isRecord(saved) ? saved : {});
    return Object.fromEntries(entries.filter((entry): entry is [string, number] => typeof entry[1] === 'number'));
  } catch {
    return {};
  }
}

export function saveSolvedPuzzle(id: string, moves: number): void {
  const solved = solvedPuzzles();
  saveToStorage('localStorage', KEY, JSON.stringify({ ...solved, [id]: Math.min(moves, solved[id] ?? moves) }));
}
