import { useCallback } from 'react';
import type { ServerId } from '../engine/cluster-model';
import { useTexts } from '../i18n';
import { type ClusterMove, lookTheSame } from '../steps/cluster-actions';
import { putX, unusedValue } from '../steps/requests-by-hand';
import { useAppState, useAppStore, useFrameSelector } from '../store';
import { clusterMovesOf, makeMove } from '../store/commands/cluster-moves';
import { canSendByHand, sendByHand, valuesByHand } from '../store/commands/send-by-hand';

/** The value that Write stores next. */
export function useNextValue(): string {
  const { words } = useTexts().stage.moves;
  return useAppState((state) => unusedValue(valuesByHand(state), words));
}

/** Returns a function that writes the next value to the given server, or undefined while that would be refused. */
export function useExampleWrite(to: ServerId | null): (() => void) | undefined {
  const [store, value] = [useAppStore(), useNextValue()];
  const canWrite = useFrameSelector(useCallback(() => canSendByHand(store, putX(''), to), [store, to]));
  return canWrite ? () => sendByHand(store, putX(value), to) : undefined;
}

/** The main moves at the play head, and a function that makes one. */
export function useClusterMoves() {
  const [store, value] = [useAppStore(), useNextValue()];
  const selection = useAppState(({ view }) => view.selection);
  const moves = useFrameSelector(
    // biome-ignore lint/correctness/useExhaustiveDependencies: the moves also depend on the selection.
    useCallback(() => clusterMovesOf(store), [store, selection]),
    lookTheSame,
  );
  // The buttons are redrawn only when their labels change, so a move's actions are worked out again when it's made.
  const make = (move: ClusterMove) => {
    const now = clusterMovesOf(store, value).filter(({ name }) => name === move.name);
    const same = now.find(({ target }) => target === move.target);
    makeMove(store, same ?? (move.name === 'write' ? { ...now[0], target: move.target } : move));
  };
  return { moves, make };
}
