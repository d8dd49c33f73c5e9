/** Plays a run's bookmarks one after another, and waits at each until its caption has been read. */
import type { Microseconds } from '../../../engine/sim';
import { readingTimeOf } from '../../../steps/pacing';
import type { Step } from '../../../steps/step';
import type { StepPlayer } from '../../../steps/step-player';
import type { AppStore } from '../../../store';

interface Telling {
  /** The end of the shown part of the run, or null if the run plays on after its last bookmark. */
  readonly until: Microseconds | null;
  /** Whether to begin by waiting, if the play head is at a bookmark. */
  readonly holdsFirst: boolean;
  /** The telling stops as soon as this is false. */
  applies(): boolean;
  /** @param hasEnded whether the last bookmark was told, and it's at `until` */
  onStop(hasEnded: boolean): void;
}

/** The least time to rest at a bookmark, so that its picture settles, in real milliseconds. */
const LEAST_REST_MS = 1000;

function readingTimeOfStep({ sentence, question }: Step): number {
  const text = [sentence, question?.sentence, ...(question?.options ?? [])].map((one) => one?.text ?? '').join('');
  return text === '' ? 0 : readingTimeOf(text);
}

/** Returns a function that stops the telling, but leaves the store playing or paused. */
export function tellBookmarks(store: AppStore, player: StepPlayer, { until, holdsFirst, applies, onStop }: Telling) {
  const playback = () => store.getState().playback;
  const current = () => player.steps[player.position().index];
  /** How long the caption has been shown, and how much of that time was spent at its bookmark, in real milliseconds. */
  let [shown, rested] = [0, 0];
  let isGoingOn = false;

  function nextStep(): Step | undefined {
    const step = store.time() < current().time ? current() : player.steps[player.position().index + 1];
    return step?.time <= (playback().loop?.to ?? Infinity) ? step : undefined;
  }

  function goOn(): void {
    [shown, rested] = [0, 0];
    isGoingOn = true;
    if (player.position().goal !== null) store.play();
    else if (nextStep() !== undefined) {
      player.next();
      // Setting a speed replaces the step's own pace.
      if (!playback().auto) store.setRate(playback().rate);
    } else if (until !== null && store.time() >= until && playback().loop === null) stop(true);
    else store.play();
    isGoingOn = false;
  }

  function onFrame(elapsed: number): boolean {
    shown += elapsed;
    if (!applies()) stop();
    else if (store.getState().session.run !== current().run) {
      // The reader has changed the run, which plays on without its bookmarks.
      if (!store.isHeld()) store.play();
      stop();
    } else if (store.goal() !== null) return true;
    else if (playback().playing) {
      // A loop or a seek has put a bookmark ahead of the play head again.
      if (player.position().goal === null && nextStep() !== undefined) goOn();
    } else if (store.time() === current().time) {
      rested += elapsed;
      if (rested >= LEAST_REST_MS && shown >= readingTimeOfStep(current())) goOn();
    } else if (store.isHeld()) stop();
    else goOn();
    return true;
  }

  const ends = [
    store.animate(onFrame),
    store.subscribe((state, before) => {
      const { goal } = player.position();
      const hasArrived = goal !== null && store.time() === player.steps[goal].time;
      const isPaused = before.playback.playing && !state.playback.playing && !hasArrived;
      if (isPaused && !isGoingOn) stop();
    }),
  ];

  function stop(hasEnded = false): void {
    for (const end of ends) end();
    onStop(hasEnded);
  }

  if (!holdsFirst || store.time() !== current().time) goOn();
  return () => stop();
}
