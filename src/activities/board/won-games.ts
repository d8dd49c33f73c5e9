/** The moves of the reader's latest win in each puzzle, for the end of the last one. */
import { isRecord } from '../../engine/utils';
import { loadFromStorage, saveToStorage } from '../../store/browser-storage';

const KEY = 'raftarium.games';

function savedGames(): Readonly<Record<string, unknown>> {
  const saved = loadFromStorage(KEY);
  return isRecord(saved) ? saved : {};
}

/** For each of these puzzles its moves, as in an address; empty if they were not kept. */
export function wonGames(solved: readonly string[]): Readonly<Record<string, string>> {
  const saved = savedGames();
  return Object.fromEntries(solved.map((id) => [id, typeof saved[id] === 'string' ? saved[id] : '']));
}

export function saveWonGame(id: string, moves: string): void {
  saveToStorage('localStorage', KEY, JSON.stringify({ ...savedGames(), [id]: moves }));
}
