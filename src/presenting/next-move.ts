/** What a press of Next does. The key runs this move and the presenter's preview describes it, so they can't disagree. */
import type { Step, StepPlayback } from '../steps/step';
import { createStepPlayer, type StepPlayer } from '../steps/step-player';
import type { SlideStep } from './plan/lecture-plan';

export type NextMove = { readonly run: () => void } & (
  | { readonly type: 'slide'; readonly slide: SlideStep }
  /** Plays the option that the class voted for. */
  | { readonly type: 'choice'; readonly choice: string }
  | { readonly type: 'end' | 'unblank' | 'hideQr' }
  | { readonly type: 'askAboutClass' | 'openVote' | 'closeVote' }
  /** After the presenter has changed the cluster. */
  | { readonly type: 'consequence' | 'write' | 'lecture' }
);

const nothing = () => undefined;

/** The slide that `player.next()` would go to, found by running it on a copy of the player. Null at the end. */
export function slideAfterNext(player: StepPlayer<SlideStep>, real: StepPlayback): SlideStep | null {
  let shown: Step | undefined;
  const playback: StepPlayback = {
    show: (step) => {
      shown = step;
    },
    time: () => shown?.time ?? real.time(),
    isOnStage: (run) => (shown ? run === shown.run : real.isOnStage(run)),
    // Without motion, the copy arrives at once.
    isMotionReduced: () => true,
    subscribeTime: () => nothing,
    playTo: () => nothing,
    animate: () => nothing,
    play: nothing,
    pause: nothing,
  };
  const copy = createStepPlayer(playback, player.written, { first: null, tracksPlayhead: true });
  copy.mirror(player.position());
  return copy.next() ? copy.steps[copy.position().index] : null;
}
