/** Runs the animations between steps, and publishes each frame. `step-player.ts` decides which animation comes next. */
import { MILLISECOND } from '../engine/sim';
import type { PlayRequest } from './play-request';
import type { Step, StepPlayback, StepProgress } from './step';
import { elapsedAt, type StepAnimation, sampleAnimation } from './step-animation';

/**
 * What the picture is doing, which is one of three things:
 *
 * - Still: there's no `Motion`.
 * - Fading: the picture changes while the playhead stays put, in a cut or after the run has reached its step.
 * - Playing: a play request moves the playhead toward the step.
 *
 * `playRun`, `fade`, and `stop` enter these states from any other, and `releasePlayhead` turns playing into fading.
 */
interface Motion<S extends Step> {
  /** Null if the reader prefers reduced motion and the animation would show the run playing. */
  readonly animation: StepAnimation<S> | null;
  /**
   * Real milliseconds since the animation began. The play request advances it from the animation's `departure` to its
   * `arrival`, and the animation clock advances it before and after that, so the two never move it at once.
   */
  elapsed: number;
  stopClock?: () => void;
  /** Set exactly while playing. */
  withdrawRequest?: () => void;
}

interface RunOptions extends Pick<PlayRequest, 'drivesPlayback' | 'onArrive'> {
  /** False if another window started the animation and has already set the speed. */
  readonly choosesRate: boolean;
}

export function createStepAnimator<S extends Step>(playback: StepPlayback) {
  let motion: Motion<S> | null = null;
  /** The last published frame. If its time isn't the playhead's, something else has moved the playhead. */
  let progress: StepProgress<S> = { time: playback.time(), motion: null };
  const listeners = new Set<() => void>();

  function publish(time = playback.time()): void {
    const sampled = motion?.animation ? sampleAnimation(motion.animation, motion.elapsed).motion : null;
    if (sampled === null && progress.motion === null && time === progress.time) return;
    progress = { time, motion: sampled };
    for (const listener of listeners) listener();
  }

  function releasePlayhead(): void {
    const withdraw = motion?.withdrawRequest;
    if (motion !== null) motion.withdrawRequest = undefined;
    withdraw?.();
  }

  function replaceMotion(next: Motion<S> | null): void {
    motion?.stopClock?.();
    releasePlayhead();
    motion = next;
    publish();
  }

  /** Runs an animation from `elapsed` until it needs the playhead to move, or else to its end. */
  function fade(animation: StepAnimation<S>, elapsed = 0): Motion<S> {
    const playsRun = animation.segments.length > 0;
    const own: Motion<S> = { animation: playsRun && playback.isMotionReduced() ? null : animation, elapsed };
    replaceMotion(own);
    if (own.animation === null || motion !== own) return own;
    const end = playsRun && elapsed < animation.departure ? animation.departure : animation.duration;
    own.stopClock = playback.animate((passed) => {
      if (own.elapsed >= end) return false;
      own.elapsed = Math.min(end, own.elapsed + passed);
      publish();
      return own.elapsed < end;
    });
    return own;
  }

  function playRun(animation: StepAnimation<S>, { choosesRate, ...options }: RunOptions): void {
    const { start, to, departure, arrival } = animation;
    const backwards = to.time < start;
    const own = fade(animation);
    own.withdrawRequest = playback.playTo({
      ...options,
      until: to.time,
      backwards,
      rate: choosesRate && !backwards ? (to.time - start) / MILLISECOND / (arrival - departure) : undefined,
      passesViolations: true,
      waits: true,
      pace: (passed) => {
        if (own.animation === null) return (backwards ? -passed : passed) * MILLISECOND;
        syncWithPlayhead();
        if (own.elapsed < departure || own.elapsed >= arrival) return 0;
        own.elapsed = Math.min(arrival, own.elapsed + passed);
        publish(own.elapsed < arrival ? sampleAnimation(animation, own.elapsed).time : to.time);
        return progress.time - playback.time();
      },
    });
  }

  /** If something else has moved the playhead, a playing animation continues from there. */
  function syncWithPlayhead(): void {
    const time = playback.time();
    if (time === progress.time) return;
    if (motion?.withdrawRequest && motion.animation) {
      const isInLead = time === motion.animation.start && motion.elapsed <= motion.animation.departure;
      if (!isInLead) motion.elapsed = elapsedAt(motion.animation, time);
    }
    publish();
  }

  return {
    progress: {
      getSnapshot: () => progress,
      subscribe: (listener: () => void) => {
        listeners.add(listener);
        return () => void listeners.delete(listener);
      },
    },
    /** The animation that began last, even if it has run out. Null after `stop`. */
    animation: () => motion?.animation ?? null,
    fade,
    playRun,
    stop: () => replaceMotion(null),
    releasePlayhead,
    syncWithPlayhead,
  };
}
