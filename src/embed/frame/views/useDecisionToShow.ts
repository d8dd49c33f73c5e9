import type { DecisionView } from '../../../engine/trace/decision-evidence';
import type { Frame } from '../../../engine/trace/frame-types';
import { decisionToShow } from '../../../picture/stage/scene/decision-to-show';
import { useAppState } from '../../../store';

/** The decision whose evidence the log table highlights. Undefined during playback. */
export function useDecisionToShow(frame: Frame): DecisionView | null | undefined {
  const selection = useAppState(({ view }) => view.selection);
  const playing = useAppState(({ playback }) => playback.playing);
  return playing ? undefined : decisionToShow(frame, selection);
}
