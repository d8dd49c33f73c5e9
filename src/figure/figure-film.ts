/** One round of `figure loop`, as the frames of a film. */
import type { Lesson } from '../engine/scenario-text';
import { planMove, sampleMove } from '../steps/move';
import { stageMoveOf } from '../steps/step-stage';
import { violationAt } from '../steps/violation-at';
import type { Still } from './draw-stills';
import { stepsOfFigure, stillOfFigure, wordsOf } from './figure-content';
import { holdOf } from './figure-player';

/** While a step holds, its frames are the same object. */
export function framesOfFigure(lesson: Lesson, frameMs: number): Still[] {
  const steps = stepsOfFigure(lesson);
  const played = frameMs * (lesson.scenes[0].figure.speed ?? 1);
  return steps.flatMap((step, i) => {
    const still = { ...stillOfFigure(step, steps), sentence: wordsOf(step), move: null };
    const held = Array<Still>(Math.ceil(holdOf(step, i === steps.length - 1) / frameMs)).fill(still);
    if (i === 0) return held;
    const move = planMove(steps[i - 1], step);
    const moving = Array.from({ length: Math.ceil(move.duration / played) }, (_, frame): Still => {
      const { time, motion } = sampleMove(move, frame * played);
      const { trace } = still;
      return { ...still, time, broken: violationAt(trace, time), move: motion && stageMoveOf(motion, steps, trace) };
    });
    return [...moving, ...held];
  });
}
