/** Checks the options for drawing a lesson, and finds its steps and labels. */
import type { Lesson } from '../engine/scenario-text';
import { figureTextsIn } from '../i18n/figure-texts';
import type { TextStep } from '../steps/scenario-steps';
import { labelsBeside } from './caption-language';
import type { Still } from './draw-stills';
import { figureTextsFor, indexOfStep, stepsOfFigure, stillOfFigure } from './figure-content';
import type { DrawingTheme } from './svg-markup';

interface Choices {
  readonly theme?: DrawingTheme;
  readonly width?: number;
  readonly language?: string;
}

export function prepareDrawing(lesson: Lesson, { theme = 'auto', width, language }: Choices) {
  if (!['auto', 'light', 'dark'].includes(theme)) throw new RangeError('theme must be auto, light or dark');
  if (width !== undefined && !(width >= 320 && width <= 2000)) throw new RangeError('width must be from 320 to 2000');
  const texts = figureTextsIn(language ?? 'en');
  const steps = stepsOfFigure(lesson);
  const { stage } = figureTextsFor(lesson, texts);
  const stillOf = (step: TextStep, sentence = ''): Still => ({
    ...stillOfFigure(step, steps, options.texts),
    sentence,
  });
  const options = { texts: language ? stage : labelsBeside(steps, stage), theme, width, title: lesson.title };
  const stepAt = (step: number | undefined): TextStep => {
    const chosen = step === undefined ? steps.at(-1) : steps[indexOfStep(steps, `${step}`)];
    if (chosen === undefined) throw new RangeError(texts.noStep(`${step}`, steps[steps.length - 1].number));
    return chosen;
  };
  return { steps, stillOf, options, stepAt };
}
