import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { hasSituations, narrateSituation } from './narrate-situation';
import { useNarration } from './useNarration';

/**
 * Describes the cluster's situation. Returns null for recordings and for protocols that are narrated in rounds.
 *
 * @param inWords whether the sentence omits the key from writes, to match the stage
 */
export function useSituation(inWords = false): NarratedSituation | null {
  const store = useAppStore();
  const trace = useAppState(({ session }) => session.trace);
  const narration = useNarration(trace);
  const isOwn = useAppState(({ session }) => session.scenario === null || session.undoable);
  const hasVariables = useAppState(
    ({ view, playback }) => !playback.playing && view.drawers?.includes('variables') === true,
  );
  const select = useCallback(
    (frame: Frame): NarratedSituation | null => {
      if (!hasSituations(trace)) return null;
      const [jumps, isStepping] = [store.isMotionReduced(), store.hasReaderPaused()];
      return narrateSituation(trace, frame, { ...narration, isOwn, inWords, jumps, isStepping, hasVariables });
    },
    [store, trace, narration, isOwn, inWords, hasVariables],
  );
  return useFrameSelector(select, isSame);
}

const asText = (told: NarratedSituation | null): string =>
  JSON.stringify(told, (key, value) => (key === 'transition' ? value?.seq : value));

const isSame = (a: NarratedSituation | null, b: NarratedSituation | null): boolean => asText(a) === asText(b);
