import { useEffect } from 'react';
import type { CompiledScenario } from '../../engine/scenario-text';
import type { DraftTexts } from '../../i18n';
import { draftOf } from './changed-steps';

/** Long enough for a burst of typing to end, and for a move's first frames to play. */
const DELAY_MS = 600;

/**
 * An edit compares each caption of its scene with the draft that the step had before. This writes those drafts while the
 * author is thinking, one step in each task, so that the edit doesn't wait for them.
 */
export function useDraftsAhead(scene: CompiledScenario, texts: DraftTexts): void {
  useEffect(() => {
    const draftFrom = (i: number) => {
      if (i === scene.steps.length) return;
      draftOf(scene, scene.steps[i], texts);
      timer = setTimeout(draftFrom, 0, i + 1);
    };
    let timer = setTimeout(draftFrom, DELAY_MS, 0);
    return () => clearTimeout(timer);
  }, [scene, texts]);
}
