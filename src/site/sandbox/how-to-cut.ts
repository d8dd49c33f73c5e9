/** The hint that the picture can be drawn on. The page offers it by itself only until the reader has seen it. */
import type { AppStore } from '../../store';

let isSeen = false;

export const hasSeenHowToCut = (): boolean => isSeen;

export function showHowToCut(store: AppStore): void {
  isSeen = true;
  store.notify({ type: 'howToCut' });
}
