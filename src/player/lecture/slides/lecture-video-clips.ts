/** A lecture as video frames: each step is held long enough to read, then the run plays to the next. */

import { createChapterStepPacer, pacingSegmentsOf } from '../../chapter/chapter-step-pacer';
import { VIDEO_FRAME_MS } from '../../views/export/video-frame-times';
import type { LectureCue } from '../plan/lecture-plan';

export interface LectureVideoClip {
  readonly cue: LectureCue;
  /** The number of video frames for which it is shown. */
  readonly frames: number;
}

/** Reading time in real milliseconds: a base, plus a time for each letter and each CJK character. */
const READING_MS = { least: 2500, letter: 55, character: 180 } as const;

function readingTime({ caption, name, lines = [] }: LectureCue): number {
  const text = [caption || name, ...lines].join(' ');
  const characters = [...text].filter((letter) => letter > '\u2e7f').length;
  return READING_MS.least + characters * READING_MS.character + (text.length - characters) * READING_MS.letter;
}

export function lectureVideoClipsOf(cues: readonly LectureCue[]): readonly LectureVideoClip[] {
  return cues.flatMap((cue, i) => {
    const next = cues[i + 1];
    const stands = { cue, frames: Math.ceil(readingTime(cue) / VIDEO_FRAME_MS) };
    const isPlayed =
      next !== undefined && next.run === cue.run && next.time > cue.time && cue.figure === null && next.figure === null;
    return isPlayed ? [stands, ...wayTo(next, cue)] : [stands];
  });
}

/** One frame each. */
function wayTo(next: LectureCue, cue: LectureCue): readonly LectureVideoClip[] {
  let { time } = cue;
  const { run, group } = next;
  const tempo = createChapterStepPacer(
    () => time,
    pacingSegmentsOf(run, group, time, next.time),
    next.since ?? next.time,
  );
  const shots: LectureVideoClip[] = [];
  while (time < next.time) {
    const said = tempo.isDue() ? next : cue;
    // The notes beside the servers apply only at the cue, not on the way to the next.
    shots.push({ cue: { ...said, time, serverNotes: undefined }, frames: 1 });
    time = Math.min(next.time, time + tempo.advance(VIDEO_FRAME_MS));
  }
  return shots;
}
