/** Draws a scenario for `raftarium draw --as animation`. */
import type { SequenceOptions } from '../draw';
import type { Lesson } from '../engine/scenario-text';
import { ANIMATION_FRAME_MS, drawAnimation } from '../figure/draw-animation';
import { prepareDrawing } from '../figure/draw-setup';
import { withoutSilentSetUp } from '../figure/figure-content';
import { drawFilm } from '../presenting/post/draw-post';
import { postOfSteps } from '../presenting/post/lesson-post';
import { MAX_STEPS_IN_FILM } from '../presenting/post/post-stills';

type AnimationOptions = Omit<SequenceOptions, 'format'>;

export function filmOfLesson(lesson: Lesson, { from, step, ...given }: AnimationOptions = {}) {
  const { steps, options, stepAt } = prepareDrawing(lesson, given);
  const [first, last] = [stepAt(from ?? 0), stepAt(step)].map((one) => steps.indexOf(one));
  if (first > last) throw new RangeError(`the first step can't come after step ${steps[last].number}`);
  const range = steps.slice(first, last + 1);
  // The film plays into its first step anyway, but a later scene needs its set-up to play from.
  const shown = range.slice(range.indexOf(withoutSilentSetUp(range)[0]));
  if (shown.length > MAX_STEPS_IN_FILM)
    throw new RangeError(
      `an animation can have ${MAX_STEPS_IN_FILM} steps, not ${shown.length}, so choose some with --from and --step`,
    );
  const post = postOfSteps(lesson.title ?? '', steps, shown, options.texts);
  return drawFilm({ ...post, width: given.width }, ANIMATION_FRAME_MS, '');
}

/** Shows its progress if standard error is a terminal. */
export async function drawLessonAnimation(lesson: Lesson, options: AnimationOptions = {}): Promise<string> {
  const progress = (part: number) => {
    if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${part < 1 ? `draw: ${Math.floor(part * 100)}%` : ''}`);
    return true;
  };
  const drawing = await drawAnimation(filmOfLesson(lesson, options), progress, options);
  return drawing!.svg;
}
