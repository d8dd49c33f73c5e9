import { useCallback } from 'react';
import { firstFaultOf } from '../../engine/trace/faults';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, leadersOf } from '../../engine/trace/reach';
import type { Trace } from '../../engine/trace/trace-types';
import { POINTER_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { Button } from '../../ui';
import { hasSituations } from '../../views/why/narrate-situation';

const RECOVERIES: readonly string[] = ['leader', 'heal', 'restart'];

/** Whether the cluster has come through a failure and has one working leader again. */
function hasRecovered({ run, marks }: Trace, frame: Frame): boolean {
  const fault = firstFaultOf(run);
  if (fault === undefined || leadersOf(frame).length !== 1 || ableLeaderOf(frame) === undefined) return false;
  return marks.some(({ type, at }) => at > fault.to && at <= frame.time && RECOVERIES.includes(type));
}

/** After the cluster recovers from a failure, offers to show which rules it needed. */
export function RulesOffer() {
  const store = useAppStore();
  const { proposals } = useTexts(POINTER_TEXTS);
  const trace = useAppState(({ session }) => session.trace);
  const isDue = useFrameSelector(useCallback((frame: Frame) => hasRecovered(trace, frame), [trace]));
  if (!isDue || !hasSituations(trace)) return null;
  return (
    <Button aria-haspopup="dialog" onClick={() => store.showPanel('rules')}>
      {proposals.rules}
    </Button>
  );
}
