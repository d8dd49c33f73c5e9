import { useEffect, useState } from 'react';
import { followSavedTexts } from '../../activities/editor/saved-texts';
import type { Lecture } from '../../engine/share/lecture-file';
import { catchUpWithScenario, scenarioCompiles, scenarioOfStep } from '../../presenting/scenario-ties';

/**
 * Returns the IDs of the steps whose saved scenario has an error. It follows changes from other tabs, and passes on
 * those that haven't reached the lecture.
 */
export function useFaultyScenarios({ steps }: Lecture): readonly string[] {
  const [, setSaved] = useState<unknown>();
  useEffect(() => followSavedTexts(setSaved), []);
  const [faulty, setFaulty] = useState<readonly string[]>([]);
  // A keystroke in the lecture makes new steps, so they're compared by value. Undo can put a step behind.
  const ties = JSON.stringify(
    steps.flatMap((step) => {
      const saved = scenarioOfStep(step);
      return saved === null || step.type !== 'scenario' ? [] : [[step.id, saved.key, saved.text, step.text]];
    }),
  );
  useEffect(() => {
    let isWanted = true;
    const check = async () => {
      const found: string[] = [];
      for (const [id, key, text] of JSON.parse(ties) as string[][]) {
        // A task for each scenario lets the page respond while they compile.
        await new Promise((resolve) => setTimeout(resolve));
        if (!isWanted) return;
        if (await scenarioCompiles({ key, text })) await catchUpWithScenario(key);
        else found.push(id);
      }
      if (isWanted) setFaulty((known) => (String(known) === String(found) ? known : found));
    };
    check().catch(() => undefined);
    return () => {
      isWanted = false;
    };
  }, [ties]);
  return faulty;
}
