import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { leadersOf } from '../../engine/trace/reach';
import type { StageView } from '../../picture/stage/stage-view';
import { useAppState, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';

type Extras = Pick<StageView, 'tracked' | 'showsTimeLeft'>;

/**
 * The extra marks that the stage draws only while they matter: a selected leader's nextIndex and matchIndex, and the
 * time left on each timer once the election timeout has been changed.
 */
export function useStageExtras({ arrangement, without = [] }: Partial<StageView>): Extras {
  const trace = useAppState(({ session }) => session.trace);
  const selected = useAppState(({ view: { selection } }) => (selection?.type === 'server' ? selection.id : null));
  const hasIndexes = arrangement !== 'roles' && !without.includes('logs') && !without.includes('indexes');
  const select = useCallback(
    (frame: Frame): Extras => {
      const { electionMin, electionMax } = trace.keyframes[0].timing;
      return {
        tracked: hasIndexes ? leadersOf(frame).find(({ id }) => id === selected)?.id : undefined,
        // A full ring is always the longest timeout, so the rings alone don't show that it has changed.
        showsTimeLeft: frame.timing.electionMin !== electionMin || frame.timing.electionMax !== electionMax,
      };
    },
    [trace, selected, hasIndexes],
  );
  return useFrameSelector(select, shallowEqual);
}
