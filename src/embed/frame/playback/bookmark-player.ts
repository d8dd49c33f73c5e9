import type { AnyRun } from '../../../engine/sim';
import { plainSentence, type Step, type StepPlayback } from '../../../steps/step';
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
export function createBookmarkPlayer(
  store: AppStore,
  steps: readonly Step[],
  drivesPlayback: () => boolean,
): StepPlayer {
  let isRewinding = false;
  // A step has its own pace, so it leaves the embed's speed as it was.
  const playTo: StepPlayback['playTo'] = (request) => {
    isRewinding = request.backwards === true;
    return store.playTo({ ...request, rate: undefined });
  };
  const playback = { ...storePlayback(store), playTo };
  const player = createStepPlayer(playback, steps, { first: null, tracksPlayhead: true, drivesPlayback });
  // A seek out of the step that's playing must not be pulled back to that step's bookmark.
  const stopListening = store.subscribe(() => {
    const { index, goal, turn } = player.position();
    if (goal === null || isRewinding || !drivesPlayback()) return;
    const [from, to, time] = [player.steps[goal - 1]?.time ?? 0, player.steps[goal].time, store.time()];
    if (time >= from && time <= to) return;
    player.mirror({ index, goal: null, turn });
    player.syncWithPlayhead();
  });
  const { dispose } = player;
  player.dispose = () => {
    stopListening();
    dispose();
  };
  return player;
}
