/** Draws a scenario as SVG, for the package and `raftarium draw`. */
import { compileLesson, describeEach, type Lesson, notesOfPoints } from './engine/scenario-text';
import { drawSequence } from './figure/draw-sequence';
import { prepareDrawing } from './figure/draw-setup';
import { drawEachStill, drawStills } from './figure/draw-stills';
import { withoutSilentSetUp, wordsOf } from './figure/figure-content';
import { sequenceOfSteps, warningOfScene } from './figure/lesson-sequence';
import { sequenceDiagramTexts as englishSequenceTexts } from './i18n/en/sandbox/sequence-diagram';
import { figureTextsIn } from './i18n/figure-texts';
import { sequenceDiagramTexts as chineseSequenceTexts } from './i18n/zh/sandbox/sequence-diagram';
import { mermaidText } from './picture/sequence/mermaid-text';

export interface DrawOptions {
  /** The step to draw, where 0 is the start. Defaults to the last step. `all` stacks every step with its caption. */
  readonly step?: number | 'all';
  /** `auto`, the default, follows the viewer's theme and is light in print. `light` and `dark` have no background. */
  readonly theme?: 'auto' | 'light' | 'dark';
  /** The maximum width, from 320 to 2000 pixels. Defaults to 680. */
  readonly width?: number;
  /** The language of labels and errors. By default, labels follow the captions, and errors are in English. */
  readonly language?: 'en' | 'zh';
}

/** Draws a step of a scenario, and returns the SVG source. Throws a RangeError if the text or an option is invalid. */
export const draw = (text: string, options: DrawOptions = {}): string =>
  drawLesson(checkedLessonIn(text, options), options);

export function drawLesson(lesson: Lesson, { step, ...given }: DrawOptions): string {
  const { steps, stillOf, options, stepAt } = prepareDrawing(lesson, given);
  if (step === 'all') {
    const stills = withoutSilentSetUp(steps).map((one) =>
      stillOf(one, one.question?.sentence ? wordsOf(one) : one.sentence.text),
    );
    const quiet = options.texts.impossibleStart(false);
    const isRepeat = (i: number) => stills[i].warning === quiet && stills[i - 1]?.warning === quiet;
    return drawStills(
      stills.map((one, i) => (isRepeat(i) ? { ...one, warning: '' } : one)),
      options,
    ).svg;
  }
  return drawStills([stillOf(stepAt(step))], options).svg;
}

export interface SequenceOptions extends Omit<DrawOptions, 'step'> {
  /** The first step to include. Defaults to the start of the last step's scene, including the lines that set it up. */
  readonly from?: number;
  /** The last step to include. Defaults to the scenario's last step. */
  readonly step?: number;
  readonly format?: 'svg' | 'mermaid';
}

export const SEQUENCE_TEXTS = { en: englishSequenceTexts, zh: chineseSequenceTexts };

/** Draws a scenario as a sequence diagram, and returns SVG or Mermaid text. Throws the same errors as `draw`. */
export const drawSequenceDiagram = (text: string, options: SequenceOptions = {}): string =>
  drawLessonSequence(checkedLessonIn(text, options), options);

export function drawLessonSequence(lesson: Lesson, { from, step, format = 'svg', ...given }: SequenceOptions): string {
  const { steps, options, stepAt } = prepareDrawing(lesson, given);
  const last = stepAt(step);
  const first = from === undefined ? undefined : stepAt(from);
  if (first !== undefined && (first.scene !== last.scene || first.number > last.number))
    throw new RangeError(`the first step must be in the same scene as step ${last.number}, and can't come after it`);
  const texts = SEQUENCE_TEXTS[options.texts === figureTextsIn('zh').stage ? 'zh' : 'en'];
  const sequence = sequenceOfSteps(steps, from === 0 ? undefined : first, last, texts);
  const warning = warningOfScene(last, options.texts);
  return format === 'mermaid' ? mermaidText(sequence, warning) : drawSequence(sequence, options, warning).svg;
}

/** Draws every step at the same size, for use as slides. Throws the same errors as `draw`. */
export const drawSteps = (text: string, options: Omit<DrawOptions, 'step'> = {}) =>
  drawLessonSteps(checkedLessonIn(text, options), options);

export function drawLessonSteps(
  lesson: Lesson,
  given: Omit<DrawOptions, 'step'>,
): readonly { readonly step: number; readonly svg: string }[] {
  const { steps: all, stillOf, options } = prepareDrawing(lesson, given);
  // The start of a later scene is not a numbered step, so it is left out.
  const steps = all.filter(({ line }, i) => i === 0 || line !== null);
  return drawEachStill(
    steps.map((one) => stillOf(one)),
    options,
  ).map(({ svg }, i) => ({ step: steps[i].number, svg }));
}

export function lessonIn(text: string, { language = 'en' }: Pick<DrawOptions, 'language'>): Lesson {
  const compiled = compileLesson(text);
  if (!compiled.ok) throw new RangeError(describeEach(compiled.error, figureTextsIn(language).errors.error));
  return compiled.value;
}

/** Like `lessonIn`, but warns about each `point at` line that the picture leaves out. */
function checkedLessonIn(text: string, { language = 'en' }: Pick<DrawOptions, 'language'>): Lesson {
  const lesson = lessonIn(text, { language });
  for (const note of notesOfPoints(lesson)) console.warn(`Raftarium: ${figureTextsIn(language).errors.point(note)}`);
  return lesson;
}
