/**
 * Saves the moves of the reader's latest win in each puzzle, so that the unwinnable puzzle's ending can replay them.
 */
import { validEntries } from '../../engine/utils';
import { storedJson } from '../../store/browser-storage';

const stored = storedJson('raftarium.games', (saved) => validEntries(saved, (moves) => typeof moves === 'string'));

/** The winning moves for each of these puzzles, in URL format. The string is empty if the moves weren't saved. */
export function wonGames(solved: readonly string[]): Readonly<Record<string, string>> {
  const saved = stored.load();
  return Object.fromEntries(solved.map((id) => [id, saved[id] ?? '']));
}

export const saveWonGame = (id: string, moves: string): boolean => stored.update(() => ({ [id]: moves }));
