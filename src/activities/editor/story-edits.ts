/** Edits a story's text on behalf of its picture: adds, deletes, joins, cuts short, and recaptions steps. */
import { linesOf, type ParsedStep, parseLesson, type ScenarioResult } from '../../engine/scenario-text';
import { type Suffixes, spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import { splitOutsideQuotes } from '../../engine/scenario-text/syntax/words';
import type { DraftTexts } from '../../i18n';
import { captionLine } from '../../steps/drafts/run-scenario';
import { draftCaption } from '../../steps/drafts/run-steps';
import { isMarkLine, withChangedStepsMarked } from './changed-steps';
import { previewOf, type ScenarioPreview } from './preview';

/** A new text, and a line of the step to select in it. */
export interface StoryEdit {
  readonly text: string;
  readonly line: number;
}

/** A step of the text, or the opening of a scene if `line` is null. */
export interface SelectedStep {
  readonly text: string;
  readonly preview: ScenarioPreview;
  /** The line at which the step's scene begins. */
  readonly sceneLine: number;
  readonly line: number | null;
  readonly texts: DraftTexts;
}

export interface StepLines {
  /** The step's last line, or the last one above the scene's first step. */
  readonly last: number;
  readonly step: ParsedStep | undefined;
  readonly previous: ParsedStep | undefined;
}

/** Where a step is in the whole text, which may go on after the error that ends its preview. */
export function stepInText({ text, sceneLine, line }: SelectedStep): StepLines | null {
  const parsed = parseLesson(text);
  if (!parsed.ok) return null;
  const [scene, nextScene] = parsed.value.scenes.filter((one) => one.line >= sceneLine);
  const index = scene.steps.findIndex((one) => one.line === line);
  if (line !== null && index < 0) return null;
  const lines = linesOf(text);
  let last = (scene.steps[index + 1]?.line ?? nextScene?.line ?? lines.length + 1) - 1;
  // A heading belongs to the step below it.
  while (last > (line ?? 1) && /^\s*(?:[#＃].*)?$/.test(lines[last - 1])) last--;
  return { last, step: scene.steps[index], previous: scene.steps[index - 1] };
}

/** The caption of the step that begins at this line, as it's typed. */
export const typedCaptionAt = (text: string, line: number): string =>
  linesOf(text)[line - 1].replace(/^\s*\\?\S\s*/u, '');

/** The draft caption for the step that begins at this line, or null if the preview doesn't get that far. */
export function draftAt(preview: ScenarioPreview | null, line: number, texts: DraftTexts): string | null {
  for (const { run, steps } of preview?.lesson.scenes ?? []) {
    const step = steps.find((one) => one.line === line);
    if (step) return captionLine(draftCaption({ run, from: step.from, at: step.at }, texts)).slice('> '.length);
  }
  return null;
}

const isDraft = ({ text, preview, texts }: SelectedStep, line: number) =>
  typedCaptionAt(text, line) === draftAt(preview, line, texts);

/**
 * Finishes an edit that changes what happens. It drafts the caption at `drafted`, if any, and marks the steps below
 * `after` that now do something else. Both line numbers are in the new text.
 */
function withConsequences(
  selected: SelectedStep,
  lines: string[],
  after: number,
  drafted: number | null,
  { preview } = previewOf(lines.join('\n')),
): string {
  const draft = drafted === null ? null : draftAt(preview, drafted, selected.texts);
  if (drafted !== null && draft !== null) lines[drafted - 1] = `> ${draft}`;
  const shift = lines.length - linesOf(selected.text).length;
  return withChangedStepsMarked(lines, selected.preview, preview, { after, shift }, selected.texts).join('\n');
}

/**
 * Adds a step after the selected one, except that a puzzle's solution has to stay one step. Fails only if one of the
 * added lines is refused.
 */
export function withStepAfter(
  selected: SelectedStep,
  { last, step, previous }: StepLines,
  added: readonly string[],
): ScenarioResult<StoryEdit> {
  const before = linesOf(selected.text);
  const solution = previous?.goal ? step : undefined;
  const inserted = solution ? added : ['', '>', ...added];
  const line = solution?.line ?? last + 2;
  const lines = before.toSpliced(last, 0, ...inserted, ...(last === before.length ? [''] : []));
  const read = previewOf(lines.join('\n'));
  if (read.error && read.error.line <= last + inserted.length) return { ok: false, error: read.error };
  return { ok: true, value: { text: withConsequences(selected, lines, line, solution ? null : line, read), line } };
}

export function withoutStep(selected: SelectedStep, { last }: StepLines, line: number): StoryEdit {
  const before = linesOf(selected.text);
  const first = line > 1 && before[line - 2].trim() === '' ? line - 1 : line;
  const lines = before.toSpliced(first - 1, last - first + 1);
  return { text: withConsequences(selected, lines, first - 1, null), line: Math.max(1, first - 1) };
}

/** Two drafts become a draft of the whole step. The author's own words are never dropped. */
export function withStepJoined(selected: SelectedStep, line: number, previous: number): StoryEdit {
  const { text, texts } = selected;
  const before = linesOf(text);
  const first = before[line - 2].trim() === '' ? line - 1 : line;
  const captions = [previous, line].map((one) => typedCaptionAt(text, one)).filter(Boolean);
  const lines = before.toSpliced(first - 1, line - first + 1).with(previous - 1, `> ${texts.together(captions)}`);
  const areDrafts = isDraft(selected, previous) && isDraft(selected, line);
  return { text: withConsequences(selected, lines, previous, areDrafts ? previous : null), line: previous };
}

/** Adds a suffix to the step's lines that send messages. A caption of the author's own is marked instead of redrafted. */
export function withStepCutShort(selected: SelectedStep, step: ParsedStep, suffixes: Suffixes): StoryEdit {
  const lines = linesOf(selected.text);
  for (const { line, instruction } of step.instructions) {
    if (!('lost' in instruction)) continue;
    const [typed, ...comments] = splitOutsideQuotes(lines[line - 1], /(?=\s*\/\/)/);
    const spelling = spellingOf(/\p{sc=Han}/u.test(typed.replace(/←.*/, '')) ? 'zh' : 'en');
    lines[line - 1] = spelling.with(typed.replace(/[.。]?\s*$/, ''), suffixes) + comments.join('');
  }
  const isOwn = !isDraft(selected, step.line);
  const text = withConsequences(selected, lines, step.line - Number(isOwn), isOwn ? null : step.line);
  return { text, line: step.line };
}

/** Sets a step's caption, or accepts the one that it has. Either removes its mark. */
export function withCaption(text: string, { last }: StepLines, line: number, caption?: string): StoryEdit {
  const lines = linesOf(text);
  if (caption !== undefined) lines[line - 1] = `> ${caption.replace(/\s+/g, ' ').trim()}`.trimEnd();
  return { text: lines.filter((one, i) => !(i >= line && i < last && isMarkLine(one))).join('\n'), line };
}

export const isMarked = (text: string, { last }: StepLines, line: number): boolean =>
  linesOf(text).slice(line, last).some(isMarkLine);
