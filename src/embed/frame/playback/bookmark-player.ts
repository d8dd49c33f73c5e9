import type { AnyRun } from '../../../engine/sim';
import { plainSentence, type Step } from '../../../steps/step';
import { createStepPlayer, type StepPlayer } from '../../../steps/step-player';
import type { AppStore } from '../../../store';
import { storePlayback } from '../../../store/playback/store-playback';

/** The steps of a run's bookmarks, in their order. */
export const stepsOfBookmarks = (run: AnyRun): readonly Step[] =>
  (run.bookmarks ?? []).map(({ at, caption }, i) => ({
    id: String(i + 1),
    run,
    time: at,
    sentence: plainSentence(caption),
  }));

/** Goes through bookmarks of the run on stage, from wherever the play head is. */
export const createBookmarkPlayer = (
  store: AppStore,
  steps: readonly Step[],
  drivesPlayback: () => boolean,
): StepPlayer => createStepPlayer(storePlayback(store), steps, { first: null, tracksPlayhead: true, drivesPlayback });
