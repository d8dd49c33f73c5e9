import { useEffect } from 'react';
import { saveTourStep } from '../../activities/progress/practice-record';
import { saveReadingStep } from '../../activities/progress/reading-progress';
import { isFailureStory, isReadyLecture, isTour } from '../../content/tours/catalog';
import { narratedStepIndex, type Story } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { type ChapterLink, LOOKUP, ruleOfOrigin } from '../../store/route';

/** Saves the reader's place when they go on to the next step. Opening a link or jumping ahead doesn't move it. */
export function useSavedPlace({ steps }: Story, { chapter, run, from }: ChapterLink, player: StepPlayer): void {
  const isLookup = from === LOOKUP || ruleOfOrigin(from) !== undefined;
  const isTracked =
    run === undefined && (from === undefined || isLookup) && !isReadyLecture(chapter) && !isFailureStory(chapter);
  useEffect(() => {
    if (!isTracked) return;
    const save = isTour(chapter) ? saveTourStep : saveReadingStep;
    let before = narratedStepIndex(player.position());
    return player.subscribe(() => {
      const index = narratedStepIndex(player.position());
      const { id: stepId, standsAt: cue = stepId } = player.steps[index];
      if (index === before + 1) save(chapter, { cue, step: steps.findIndex(({ id }) => id === cue) + 1 }, isLookup);
      before = index;
    });
  }, [isTracked, isLookup, chapter, steps, player]);
}
