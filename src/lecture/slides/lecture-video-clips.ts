/** A lecture as video frames: each step is held long enough to read, then the run plays to the next. */

import { planMove, sampleMove } from '../../steps/move';
import { readingTimeOf } from '../../steps/pacing';
import type { StepMotion } from '../../steps/step';
import { VIDEO_FRAME_MS } from '../../tools/export/video-frame-times';
import type { LectureCue } from '../plan/lecture-plan';

export interface LectureVideoClip {
  readonly cue: LectureCue;
  /** The number of video frames for which it is shown. */
  readonly frames: number;
  /** How far the move to the cue has come; undefined while it holds. */
  readonly motion?: StepMotion<LectureCue> | null;
}

const readingTime = ({ sentence, name, asks, lines = [] }: LectureCue): number =>
  readingTimeOf([sentence.text || name, asks?.text ?? [], lines].flat().join(' '));

export function lectureVideoClipsOf(cues: readonly LectureCue[]): readonly LectureVideoClip[] {
  return cues.flatMap((cue, i) => {
    const next = cues[i + 1];
    const stands = { cue, frames: Math.ceil(readingTime(cue) / VIDEO_FRAME_MS) };
    return next === undefined ? [stands] : [stands, ...wayTo(next, cue)];
  });
}

/** One frame each. */
function wayTo(next: LectureCue, cue: LectureCue): readonly LectureVideoClip[] {
  const move = planMove(cue, next);
  // An answer waits until the run has given it.
  const said = cue.isQuestion && move.segments.length > 0 ? cue : next;
  return Array.from({ length: Math.ceil(move.duration / VIDEO_FRAME_MS) }, (_, frame) => {
    const { time, motion } = sampleMove(move, frame * VIDEO_FRAME_MS);
    return { cue: time === next.time ? next : { ...said, time }, frames: 1, motion };
  });
}
