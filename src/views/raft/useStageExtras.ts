import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import type { StageView } from '../../picture/stage/stage-view';
import { useAppState, useFrameSelector } from '../../store';
import { trackedFollowers } from './tracked-followers';

type Extras = Pick<StageView, 'tracked' | 'showsTimeLeft'>;

const isSame = (a: Extras, b: Extras): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The marks that the sandbox draws only while they matter. */
export function useStageExtras({ arrangement, without = [] }: Partial<StageView>): Extras {
  const trace = useAppState(({ session }) => session.trace);
  const selected = useAppState(({ view: { selection } }) => (selection?.type === 'server' ? selection.id : null));
  const hasIndexes = arrangement !== 'roles' && !without.includes('logs') && !without.includes('indexes');
  const select = useCallback(
    (frame: Frame): Extras => {
      const { electionMin, electionMax } = trace.keyframes[0].timing;
      return {
        tracked: hasIndexes ? trackedFollowers(trace, frame, selected) : undefined,
        // A full ring is always the longest timeout, so the rings alone don't show that it has changed.
        showsTimeLeft: frame.timing.electionMin !== electionMin || frame.timing.electionMax !== electionMax,
      };
    },
    [trace, selected, hasIndexes],
  );
  return useFrameSelector(select, isSame);
}
