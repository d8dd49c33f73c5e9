/** A lecture as video frames: each step is held long enough to read, then the run plays to the next. */

import { readingTimeOf } from '../../steps/pacing';
import type { StepMotion } from '../../steps/step';
import { planAnimation, sampleAnimation } from '../../steps/step-animation';
import { labelsOfSteps } from '../../steps/step-stage';
import { VIDEO_FRAME_MS } from '../../tools/export/video-frame-times';
import type { SlideStep } from '../plan/lecture-plan';

export interface LectureVideoClip {
  readonly step: SlideStep;
  readonly frames: number;
  /** The progress of the animation to the step, or undefined while the step is held. */
  readonly motion?: StepMotion<SlideStep> | null;
}

function readingTime(step: SlideStep): number {
  const { sentence, name, asks, lines = [] } = step;
  return readingTimeOf([sentence.text || name, asks?.text ?? [], lines, ...labelsOfSteps([step])].flat().join(' '));
}

export function lectureVideoClipsOf(steps: readonly SlideStep[]): readonly LectureVideoClip[] {
  return steps.flatMap((step, i) => {
    const next = steps[i + 1];
    const stands = { step, frames: Math.ceil(readingTime(step) / VIDEO_FRAME_MS) };
    return next === undefined ? [stands] : [stands, ...wayTo(next, step)];
  });
}

/** The animation from one step to the next, as clips of one frame each. */
function wayTo(next: SlideStep, step: SlideStep): readonly LectureVideoClip[] {
  const animation = planAnimation(step, next);
  // Keep showing the question until the animation has revealed the answer.
  const said = step.isQuestion && animation.segments.length > 0 ? step : next;
  return Array.from({ length: Math.ceil(animation.duration / VIDEO_FRAME_MS) }, (_, frame) => {
    const { time, motion } = sampleAnimation(animation, frame * VIDEO_FRAME_MS);
    return { step: time === next.time ? next : { ...said, time }, frames: 1, motion };
  });
}
