import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { leadersOf } from '../../engine/trace/reach';
import type { StageView } from '../../picture/stage/stage-view';
import { useAppState, useFrameSelector } from '../../store';

/** The leader that the reader selected, if the view has room for its nextIndex and matchIndex. */
export function useSelectedLeader({ arrangement, without = [] }: Partial<StageView>) {
  const selected = useAppState(({ view: { selection } }) => (selection?.type === 'server' ? selection.id : null));
  const hasIndexes = arrangement !== 'roles' && !without.includes('logs') && !without.includes('indexes');
  return useFrameSelector(
    useCallback(
      (frame: Frame) => (hasIndexes ? leadersOf(frame).find(({ id }) => id === selected)?.id : undefined),
      [selected, hasIndexes],
    ),
  );
}
