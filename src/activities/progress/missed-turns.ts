/** The turns of the tours that the reader got wrong at the latest try, kept in localStorage if available. */
import { browserStorage, saveToStorage } from '../../store/browser-storage';
import { MISSED_TURNS_KEY as KEY } from '../../store/stored-keys';

/** Each as `TOUR/STEP`. */
function loadAll(): readonly string[] {
  try {
    const saved: unknown = JSON.parse(browserStorage('localStorage')?.getItem(KEY) ?? '[]');
    return Array.isArray(saved) ? saved.filter((turn) => typeof turn === 'string') : [];
  } catch {
    return [];
  }
}

/** The ids of their steps. */
export const missedTurnsOf = (tour: string): readonly string[] =>
  loadAll().flatMap((turn) => (turn.startsWith(`${tour}/`) ? turn.slice(tour.length + 1) : []));

export function saveTurn(tour: string, step: string, isMissed: boolean): void {
  const turn = `${tour}/${step}`;
  const others = loadAll().filter((other) => other !== turn);
  saveToStorage('localStorage', KEY, JSON.stringify(isMissed ? [...others, turn] : others));
}
