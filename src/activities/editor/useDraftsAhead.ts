import { useEffect } from 'react';
import type { Lesson } from '../../engine/scenario-text';
import { summaryOf } from './step-drafts';

/** Long enough for a burst of typing to end, and for a move's first frames to play. */
const DELAY_MS = 600;

/**
 * An edit needs a summary of each step, to tell which words are ours and what the title is about. This works them out
 * while the author is thinking, one step in each task, so that the edit doesn't wait for them.
 */
export function useDraftsAhead({ scenes }: Lesson): void {
  useEffect(() => {
    const steps = scenes.flatMap((scene) => scene.steps.map((step) => [scene, step] as const));
    const summarizeFrom = (i: number) => {
      if (i === steps.length) return;
      summaryOf(...steps[i]);
      timer = setTimeout(summarizeFrom, 0, i + 1);
    };
    let timer = setTimeout(summarizeFrom, DELAY_MS, 0);
    return () => clearTimeout(timer);
  }, [scenes]);
}
