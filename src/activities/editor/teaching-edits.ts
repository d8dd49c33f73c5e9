/** Reads and writes a step's speaker note and its question in a scenario's text. */
import { linesOf } from '../../engine/scenario-text';
import { type StepLine, stepLineOf, withUsualMarks } from '../../engine/scenario-text/syntax/line-kinds';
import type { Spelling } from '../../engine/scenario-text/syntax/line-spelling';
import { optionOf } from '../../engine/scenario-text/syntax/typography';
import { captionLineOf, printCaptionLine, type StepLines, typedCaptionAt } from './step-lines';
import type { StoryEdit } from './story-edits';

/** A question as typed, with its Markdown. */
export interface TypedQuestion {
  readonly text: string;
  readonly options: readonly { readonly text: string; readonly isRight: boolean }[];
}

/** The step's lines, without those of its wrong options' outcomes, which have notes of their own. */
function mainLinesOf(text: string, { own, step }: StepLines) {
  const lines = linesOf(text);
  const end = step?.turn?.detours[0]?.line ?? Infinity;
  return own.filter((line) => line < end).map((line) => ({ line, typed: withUsualMarks(lines[line - 1]) }));
}

const detailsIn = (text: string, place: StepLines, keyword: StepLine['keyword']) =>
  mainLinesOf(text, place).flatMap(({ line, typed }) => {
    const detail = stepLineOf(typed);
    return detail?.keyword === keyword ? { line, rest: detail.rest } : [];
  });

const optionsIn = (text: string, place: StepLines) =>
  mainLinesOf(text, place).flatMap(({ line, typed }) => {
    const option = optionOf(typed);
    return option ? { line, text: option.text.trim(), isRight: option.mark !== '' } : [];
  });

/** Puts `added` where the first of the `old` lines is, and removes them all. */
const withReplaced = (lines: readonly string[], old: readonly { line: number }[], added: readonly string[]) =>
  lines.flatMap((one, i) => (i + 1 === old[0].line ? added : old.some(({ line }) => line === i + 1) ? [] : one));

const oneLine = (typed: string) => typed.replace(/\s+/g, ' ').trim();

export const typedNoteOf = (text: string, place: StepLines): string =>
  detailsIn(text, place, 'note')
    .map(({ rest }) => rest)
    .join('\n');

/** Writes a `note` line for each line of the note. An empty note removes them. */
export function withNote(text: string, place: StepLines, note: string, spelling: Spelling): StoryEdit {
  const added = linesOf(note).map(oneLine).filter(Boolean).map(spelling.note);
  const [old, main] = [detailsIn(text, place, 'note'), mainLinesOf(text, place)];
  const lines =
    old.length > 0
      ? withReplaced(linesOf(text), old, added)
      : linesOf(text).toSpliced(main[main.length - 1].line, 0, ...added);
  return { text: lines.join('\n'), line: main[0].line };
}

/** Null if the step doesn't ask anything. */
export function typedQuestionOf(text: string, place: StepLines): TypedQuestion | null {
  const { step } = place;
  if (!step?.options && !step?.prediction) return null;
  return {
    text: detailsIn(text, place, 'predict').at(0)?.rest ?? typedCaptionAt(linesOf(text), step.line),
    options: optionsIn(text, place).map(({ text, isRight }) => ({ text, isRight })),
  };
}

/** Rewrites the step's question. If it has none, the question becomes the next step, which keeps this one's picture. */
export function withQuestion(text: string, place: StepLines, { text: typed, options }: TypedQuestion): StoryEdit {
  const { step, last } = place;
  const question = oneLine(typed);
  const added = options.map((one) => `- [${one.isRight ? 'x' : ' '}] ${oneLine(one.text)}`);
  const lines = linesOf(text);
  if (!step?.options && !step?.prediction)
    return { text: lines.toSpliced(last, 0, '', `? ${question}`, ...added).join('\n'), line: last + 2 };
  const prediction = detailsIn(text, place, 'predict').at(0);
  const at = (prediction?.line ?? step.line) - 1;
  const reworded = prediction
    ? lines[at].slice(0, lines[at].lastIndexOf(prediction.rest)) + question
    : printCaptionLine({ start: '?', note: '', ...captionLineOf(lines[at]), caption: question });
  return { text: withReplaced(lines.with(at, reworded), optionsIn(text, place), added).join('\n'), line: step.line };
}
