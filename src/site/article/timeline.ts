/** Maps a figure's steps to a number line. Position 2 is step 2, and 2.5 is halfway through the animation to step 3. */
import type { TextStep } from '../../steps/scenario-steps';
import { planAnimation, sampleAnimation } from '../../steps/step-animation';
import { stageAnimationOf, stillOfStep } from '../../steps/step-stage';

/** The playhead moves at a steady speed to the position `to`, which takes `lasts` real milliseconds. */
export interface Leg {
  readonly to: number;
  readonly lasts: number;
}

/** The longest that a figure takes to play. It can go faster than the tour, because the article has explained it. */
const LONGEST_PLAY_MS = 15_000;
const PAUSE_MS = 1500;

export function timelineOf(steps: readonly TextStep[]) {
  const stills = steps.map((step) => stillOfStep(step, steps));
  const animations = steps.slice(1).map((step, i) => planAnimation(steps[i], step));
  const total = animations.reduce((sum, { duration }) => sum + PAUSE_MS + duration, 0);
  const scale = Math.min(1, LONGEST_PLAY_MS / total);
  const legToNext = (from: number): Leg => {
    const to = Math.floor(from) + 1;
    return { to, lasts: (to - from) * animations[to - 1].duration * scale };
  };
  const legsToEnd = (from: number): Leg[] => {
    if (from >= animations.length) return [];
    const leg = legToNext(from);
    return [{ to: from, lasts: Number.isInteger(from) ? PAUSE_MS * scale : 0 }, leg, ...legsToEnd(leg.to)];
  };
  const pictureAt = (position: number) => {
    const still = stills[Math.ceil(position)];
    if (Number.isInteger(position)) return still;
    const animation = animations[Math.floor(position)];
    const { time, motion } = sampleAnimation(animation, (position % 1) * animation.duration);
    return { ...still, time, animation: motion && stageAnimationOf(motion, steps, still.trace) };
  };
  return { stills, legToNext, legsToEnd, pictureAt };
}

/** The position after `elapsed` milliseconds, or null once all the legs are over. */
export function positionAlong(from: number, [leg, ...rest]: readonly Leg[], elapsed: number): number | null {
  if (leg === undefined) return null;
  if (elapsed >= leg.lasts) return positionAlong(leg.to, rest, elapsed - leg.lasts);
  return from + ((leg.to - from) * elapsed) / leg.lasts;
}
