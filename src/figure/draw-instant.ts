/** Draws a run at any time, the same way that `raftarium draw` draws a step. */
import { compileLesson } from '../engine/scenario-text';
import type { StageView } from '../picture/stage/stage-view';
import { longestLogUntil, pictureOfRun, viewOfStep } from '../steps/step-stage';
import { type Drawing, type DrawingOptions, drawStills, type Still } from './draw-stills';
import { stepsOfFigure } from './figure-content';

export function drawInstant(still: Omit<Still, 'view'>, options: DrawingOptions): Drawing {
  const { run } = still.trace;
  const compiled = run.text === undefined ? null : compileLesson(run.text);
  const steps = compiled?.ok && compiled.value.scenes.length === 1 ? stepsOfFigure(compiled.value) : [];
  const step = steps.findLast(({ time }) => time <= still.time) ?? steps[0];
  const shown: StageView = step === undefined ? pictureOfRun(run) : viewOfStep(step, steps);
  const entries = Math.max(shown.entries ?? 0, longestLogUntil(run, still.time));
  const title = compiled?.ok ? compiled.value.title : null;
  return drawStills([{ ...still, view: { ...shown, entries, subject: undefined } }], { ...options, title });
}
