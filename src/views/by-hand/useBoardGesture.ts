/** Tracks the gesture that makes a move: going from one server to another by dragging, tapping twice, or using keys. */
import { useState } from 'react';
import type { BoardMove } from '../../engine/board';
import type { ServerId } from '../../engine/cluster-model';

export interface BoardGesture {
  /** The sending server; null until the player chooses one. */
  readonly from: ServerId | null;
  /** The target server that the player is pointing at. */
  readonly to: ServerId | null;
  begin(from: ServerId | null): void;
  pointAt(to: ServerId | null): void;
  /** Ends the gesture with a move. */
  make(move: BoardMove): void;
  /** The first tap selects the sender. Tapping another server makes the move, and tapping the sender cancels it. */
  tap(id: ServerId): void;
}

const NOBODY = { from: null, to: null };

export function useBoardGesture(onMove: (move: BoardMove) => void): BoardGesture {
  const [{ from, to }, setPair] = useState<Pick<BoardGesture, 'from' | 'to'>>(NOBODY);
  const make = (move: BoardMove) => {
    setPair(NOBODY);
    onMove(move);
  };
  return {
    from,
    to: from === null || to === from ? null : to,
    begin: (id) => setPair({ from: id, to: null }),
    pointAt: (id) => setPair((pair) => (pair.from === null || pair.to === id ? pair : { ...pair, to: id })),
    make,
    tap: (id) => {
      if (from === null || from === id) setPair({ from: from === null ? id : null, to: null });
      else make({ type: 'talk', from, to: id });
    },
  };
}
