/** One round of `figure loop`, as the frames of a film. */

import type { Lesson } from '../engine/scenario-text';
import type { StageTexts } from '../picture/stage/stage-types';
import { planMove, sampleMove } from '../steps/move';
import { stageMoveOf } from '../steps/step-stage';
import { violationAt } from '../steps/violation-at';
import type { Still } from './draw-stills';
import { stepsOfFigure, stillOfFigure, wordsOf } from './figure-content';
import { holdOf } from './figure-player';

/** How long the right answer of a question stays marked, in milliseconds. */
const ANSWER_MS = 2000;

/** While a step holds, its frames are the same object. */
export function framesOfFigure(lesson: Lesson, frameMs: number, texts: StageTexts): Still[] {
  const steps = stepsOfFigure(lesson);
  const played = frameMs * (lesson.scenes[0].figure.speed ?? 1);
  const hold = (still: Still, ms: number) => Array<Still>(Math.ceil(ms / frameMs)).fill(still);
  return steps.flatMap((step, i) => {
    const still = { ...stillOfFigure(step, steps, texts), sentence: wordsOf(step), move: null };
    const held = hold(still, holdOf(step, i === steps.length - 1));
    if (step.question) held.push(...hold({ ...still, sentence: wordsOf(step, true) }, ANSWER_MS));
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
