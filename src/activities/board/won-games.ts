/** The moves of the reader's latest win in each puzzle, for the end of the last one. */
import { isRecord } from '../../engine/utils';
import { storedJson } from '../../store/browser-storage';

const stored = storedJson('raftarium.games', (saved) => (isRecord(saved) ? saved : {}));

/** For each of these puzzles its moves, as in an address; empty if they were not kept. */
export function wonGames(solved: readonly string[]): Readonly<Record<string, string>> {
  const saved = stored.load();
  return Object.fromEntries(solved.map((id) => [id, typeof saved[id] === 'string' ? saved[id] : '']));
}

export const saveWonGame = (id: string, moves: string): boolean => stored.update(() => ({ [id]: moves }));
