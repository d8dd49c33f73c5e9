/** Builds the editor's preview of a scenario while it's being typed. */
import { type NotApplicable, tableOfFrame } from '../../engine/log-questions';
import {
  compileLesson,
  type Lesson,
  type LogTable,
  linesOf,
  parseLesson,
  type ScenarioError,
} from '../../engine/scenario-text';
import { frameAt } from '../../engine/trace/frame-at';
import { stepsOfLesson, type TextStep } from '../../steps/scenario-steps';
import { SILENCE, type TurnState } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';
import { stepsBehindTurn } from '../../steps/turns';

export interface PreviewStep extends TextStep {
  /** The first line at which the cursor selects this step, if that is above its sentence. */
  readonly from?: number;
  /** Set if the step shows the table as typed, before any other line runs. Such a step exists only in the editor. */
  readonly isTable?: true;
}

export interface ScenarioPreview {
  readonly lesson: Lesson;
  /** A scene with setup lines gets an extra first step, which shows its table as it was typed. */
  readonly steps: readonly PreviewStep[];
}

export interface ReadText {
  /** If a line can't be executed, the preview ends just before it. Null if the text can't be parsed. */
  readonly preview: ScenarioPreview | null;
  readonly error: ScenarioError | null;
}

/** An edit reads its text before and after, and the page then reads the result. */
const RECENT_TEXTS = 4;
const recent = new Map<string, ReadText>();

export function previewOf(text: string): ReadText {
  const read = recent.get(text) ?? readText(text);
  recent.delete(text);
  recent.set(text, read);
  for (const old of [...recent.keys()].slice(0, -RECENT_TEXTS)) recent.delete(old);
  return read;
}

function readText(text: string): ReadText {
  const whole = compileLesson(text);
  if (whole.ok) return { preview: withSteps(whole.value), error: null };
  const { error } = whole;
  return { preview: parseLesson(text).ok ? previewBefore(text, error.line) : null, error };
}

/** A cut may leave an invitation or a question without the step that it needs, so the preview then ends sooner. */
function previewBefore(text: string, line: number): ScenarioPreview | null {
  const before = compileLesson(
    linesOf(text)
      .slice(0, line - 1)
      .join('\n'),
  );
  if (before.ok) return withSteps(before.value);
  return before.error.line < line ? previewBefore(text, before.error.line) : null;
}

function withSteps(lesson: Lesson): ScenarioPreview {
  const parsed = parseLesson(lesson.text);
  const all = stepsOfLesson(lesson, { isCustom: true });
  const steps = lesson.scenes.flatMap((scene, i): PreviewStep[] => {
    const [first, ...rest] = all.filter((step) => step.scene === scene);
    if (first === undefined) return [];
    const setup = parsed.ok ? parsed.value.scenes[i].setup.at(0) : undefined;
    const from = scene.line;
    if (setup === undefined) return [{ ...first, from }, ...rest];
    const { run, picture, number } = first;
    const table = {
      id: 'table',
      run,
      scene,
      number,
      picture,
      from,
      line: null,
      sentence: SILENCE,
      time: scene.tableAt,
    };
    // Readers never see the table, so a caption with no lines of its own mustn't get the setup's labels and arrows.
    const start = first.line !== null && first.time === scene.start && { playsFrom: first.time };
    return [{ ...table, isTable: true }, { ...first, ...start, from: setup.line }, ...rest];
  });
  return { lesson, steps };
}

const firstLineOf = ({ from, line }: PreviewStep): number => from ?? line ?? 1;

/** Where the cursor goes to show a step. */
export const lineOfStep = (step: PreviewStep): number => step.line ?? firstLineOf(step);

/** The step that a line belongs to. */
export const stepIndexOfLine = (steps: readonly PreviewStep[], line: number): number =>
  Math.max(
    0,
    steps.findLastIndex((step) => firstLineOf(step) <= line),
  );

/** The lines that belong to a step, without the blank lines that follow it. */
export function linesOfStep({ steps, lesson }: ScenarioPreview, index: number): { first: number; last: number } {
  const first = Math.max(1, firstLineOf(steps[index]));
  const next = steps.at(index + 1);
  const lines = linesOf(lesson.text).slice(0, next && firstLineOf(next) - 1);
  return { first, last: Math.max(first, lines.findLastIndex((line) => line.trim() !== '') + 1) };
}

/** Whether a scenario is a table of logs and nothing more, like an exam's. A blank story has no logs to ask about. */
export const isOnlyTable = ({ scenes }: Lesson): boolean =>
  scenes.every(({ steps, end, tableAt }) => steps.length === 0 && end === tableAt) &&
  scenes.some(({ table }) => table.rows.some(({ log }) => log.length > 0));

/**
 * Like `stepIndexOfLine`, but also finds the steps that play after a question's wrong answers or in its follow-up
 * question.
 */
export function placeOfLine(
  steps: readonly PreviewStep[],
  line: number,
): { index: number; turn?: TurnState; step: TextStep } {
  const index = stepIndexOfLine(steps, line);
  const hidden = steps
    .flatMap((_, i) => stepsBehindTurn(steps, i))
    .map((place) => {
      const step = place.step as TextStep;
      return { ...place, step, from: step.question ? step.scene.line : firstLineOf(step) };
    });
  const passed = hidden.filter(({ from }) => from <= line && from > firstLineOf(steps[index]));
  return passed.sort((a, b) => b.from - a.from)[0] ?? { index, step: steps[index] };
}

/**
 * The log table that the questions are about at a step. A table that's still as typed can leave terms and votes
 * unspecified, but one taken from a running cluster can't.
 */
export function tableAtStep(step: TextStep): LogTable | NotApplicable {
  const { table: typed, tableAt } = step.scene;
  const table = tableOfFrame(frameAt(traceOfStep(step), step.time));
  return typeof table !== 'string' && step.time === tableAt ? typed : table;
}
