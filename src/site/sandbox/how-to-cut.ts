/** The hint that explains how to draw a partition. It's only offered automatically until the reader has seen it. */
import type { AppStore } from '../../store';

let isSeen = false;

export const hasSeenHowToCut = (): boolean => isSeen;

export function showHowToCut(store: AppStore): void {
  isSeen = true;
  store.notify({ type: 'howToCut' });
}
