import type { CompiledScenario, Lesson } from '../engine/scenario-text';
import { figureTextsIn, type ScenarioFigureTexts } from '../i18n/figure-texts';
import { heightOfFootnotes } from '../picture/stage/points/footnotes';
import type { StageTexts } from '../picture/stage/stage-types';
import type { Arrangement } from '../picture/stage/stage-view';
import { voiceOf } from '../steps/lesson-voice';
import { withOpenings } from '../steps/parts';
import { stepsOfLesson, type TextStep } from '../steps/scenario-steps';
import { SILENCE, type StepPicture } from '../steps/step';
import { labelsOfSteps, stillOfStep } from '../steps/step-stage';
import { warningOfStep } from '../steps/step-warning';
import { stepsBehindTurn } from '../steps/turns';
import { violationAt } from '../steps/violation-at';

/** The width to assume when a figure can't be measured, as on a server or in a file. */
export const USUAL_WIDTH = 680;
/** Labels below the picture take the most lines on a phone. */
const PHONE_WIDTH = 340;

function usualPictureOf({ figure: { arrangement, without, sandbox }, buttons }: CompiledScenario): StepPicture {
  const expectsClient = sandbox || buttons.some(({ action }) => /^(?:write|read)\b/i.test(action));
  return { arrangement, without, expectsClient };
}

/**
 * A lesson's steps for a figure. Step 0, if there is one, has no caption, because the page around the figure provides
 * the title.
 */
export const stepsOfFigure = (lesson: Lesson): readonly TextStep[] =>
  withOpenings(stepsOfLesson(lesson, { usual: usualPictureOf, isCustom: true })).map((step) =>
    step.id === '0' ? { ...step, sentence: SILENCE } : step,
  );

/** Leaves out the start of each scene, unless it has something to say or is all that's shown of the scene. */
export const withoutSilentSetUp = (steps: readonly TextStep[]): readonly TextStep[] =>
  steps.filter((step, i) => step.line !== null || wordsOf(step) !== '' || steps[i + 1]?.scene !== step.scene);

/** The index of the step with this name or number, or -1 if there's none. Step 0 is the start. */
export const indexOfStep = (steps: readonly TextStep[], name: string): number =>
  name === '0' ? 0 : steps.findIndex(({ id, number, standsAt }) => id === name || (`${number}` === name && !standsAt));

/**
 * The stage's height in pixels. It depends on neither the width nor the step, so the page around a figure stays put.
 */
export function stageHeightOf(servers: number, arrangement: Arrangement): number {
  if (arrangement === 'rows') return 40 + servers * (servers > 5 ? 56 : 68);
  return servers > 5 ? 480 : servers > 3 || arrangement === 'roles' ? 400 : 320;
}

/** Leaves room for the tallest scene among these steps and the outcomes of their questions. */
export function stageHeightOfSteps(steps: readonly TextStep[]): number {
  const possible = steps.flatMap((one, i) => [one, ...stepsBehindTurn(steps, i).map(({ step }) => step as TextStep)]);
  const height = Math.max(
    ...possible.map(({ scene: { table, figure }, picture }) =>
      stageHeightOf(table.rows.length, picture?.arrangement ?? figure.arrangement),
    ),
  );
  return height + heightOfFootnotes(labelsOfSteps(possible), PHONE_WIDTH);
}

export function stillOfFigure(step: TextStep, steps: readonly TextStep[], texts: StageTexts) {
  const still = stillOfStep(step, steps);
  const broken = violationAt(still.trace, still.time);
  return { ...still, broken, warning: warningOfStep(step, texts, broken) };
}

/** A step's caption and question, with a line for each answer. */
export function wordsOf({ sentence, question }: TextStep): string {
  const options = (question?.options ?? []).map(({ text }) => `○ ${text}`);
  return [sentence.text, question?.sentence?.text ?? [], options].flat().join('\n');
}

/**
 * The figure's own texts. If we support the language that a scenario names, it takes precedence over that of the host
 * page.
 */
export function figureTextsFor(lesson: Lesson, usual: ScenarioFigureTexts): ScenarioFigureTexts {
  const { language, labels, isForeign } = voiceOf(lesson);
  const texts = language === undefined || isForeign ? usual : figureTextsIn(language);
  const { next, back, right, wrong } = { ...texts, ...labels };
  return {
    ...texts,
    next,
    back,
    right,
    wrong,
    ...(isForeign && { again: '⇤', fromStart: '⇤ ▶', takeBack: '↶', play: '▶', pause: '❚❚' }),
  };
}
