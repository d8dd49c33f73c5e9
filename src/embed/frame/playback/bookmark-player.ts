import type { AnyRun } from '../../../engine/sim';
import { plainSentence, type Step } from '../../../steps/step';
import { createStepPlayer, type StepPlayer } from '../../../steps/step-player';
import type { AppStore } from '../../../store';
import { storePlayback } from '../../../store/playback/store-playback';

/** Converts a run's bookmarks to steps. */
export const stepsOfBookmarks = (run: AnyRun): readonly Step[] =>
  (run.bookmarks ?? []).map(({ at, caption }, i) => ({
    id: String(i + 1),
    run,
    time: at,
    sentence: plainSentence(caption),
  }));

/** Creates a player that steps through the current run's bookmarks, starting from the play head. */
export const createBookmarkPlayer = (
  store: AppStore,
  steps: readonly Step[],
  drivesPlayback: () => boolean,
): StepPlayer => createStepPlayer(storePlayback(store), steps, { first: null, tracksPlayhead: true, drivesPlayback });
