/** Edits a story's text on behalf of its picture: adds, deletes, joins, cuts short, and recaptions steps. */

import type { ServerId } from '../../engine/cluster-model';
import { linesOf, type ParsedStep, type ScenarioResult } from '../../engine/scenario-text';
import { isSetting } from '../../engine/scenario-text/excerpt';
import { inEnglish } from '../../engine/scenario-text/syntax/chinese-lines';
import { type Suffixes, spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import { isMarkLine } from '../../engine/scenario-text/syntax/mark-lines';
import { normalize } from '../../engine/scenario-text/syntax/typography';
import { splitOutsideQuotes } from '../../engine/scenario-text/syntax/words';
import type { DraftTexts } from '../../i18n';
import type { Revision } from './changed-steps';
import { previewOf } from './preview';
import { draftOf } from './step-drafts';
import { captionLineOf, printCaptionLine, type StepLines, typedCaptionAt } from './step-lines';

/** A new text, and a line of the step to select in it. */
export interface StoryEdit extends Revision {
  readonly line: number;
}

/** The draft caption for the step that begins at this line, or null if the text doesn't play that far. */
export function draftAt(text: string, line: number, texts: DraftTexts): string | null {
  for (const scene of previewOf(text).preview?.lesson.scenes ?? []) {
    const step = scene.steps.find((one) => one.line === line);
    if (step) return draftOf(scene, step, texts);
  }
  return null;
}

/**
 * Adds a step after the selected one, except that a puzzle's solution has to stay one step. Fails only if one of the
 * added lines is refused.
 */
export function withStepAfter(
  text: string,
  { last, step, previous, scene }: StepLines,
  added: readonly string[],
): ScenarioResult<StoryEdit> {
  const before = linesOf(text);
  const solution = previous?.goal ? step : undefined;
  const inserted = solution ? added : ['', '>', ...added];
  const line = solution?.line ?? last + 2;
  const edited = before.toSpliced(last, 0, ...inserted, ...(last === before.length ? [''] : [])).join('\n');
  const isKept = (one: string, i: number) =>
    !scene || isSetting(one) || (i + 1 >= scene[0] && i < scene[1] + inserted.length);
  const scope = linesOf(edited)
    .map((one, i) => (isKept(one, i) ? one : ''))
    .join('\n');
  const { error } = previewOf(scope);
  if (error && error.line <= last + inserted.length) return { ok: false, error };
  return { ok: true, value: { text: edited, scope, line, drafted: solution ? undefined : { line, replaces: [] } } };
}

/** Removes these lines, and the blank one above the first of them. */
function without(lines: readonly string[], gone: readonly number[]): string[] {
  const blank = lines[gone[0] - 2]?.trim() === '' ? gone[0] - 1 : 0;
  return lines.filter((_, i) => i + 1 !== blank && !gone.includes(i + 1));
}

export function withoutStep(text: string, { own, previous }: StepLines): StoryEdit {
  return { text: without(linesOf(text), own).join('\n'), line: previous?.line ?? Math.max(1, own[0] - 2) };
}

/** Two drafts become a draft of the whole step. The author's own words are never dropped, and neither is a mark. */
export function withStepJoined(text: string, line: number, previous: number, texts: DraftTexts): StoryEdit {
  const before = linesOf(text);
  const [first, second] = [previous, line].map((one) => captionLineOf(before[one - 1]));
  const marks = [previous + 1, line + 1].filter((one) => isMarkLine(before[one - 1] ?? ''));
  const caption = texts.together([first?.caption ?? '', second?.caption ?? ''].filter(Boolean));
  const joined = [
    printCaptionLine({ start: '>', note: '', ...first, caption }),
    ...marks.slice(0, 1).map((one) => before[one - 1]),
    ...(first ? [] : [before[previous - 1]]),
  ];
  const note = second?.note.trim();
  const lines = without(note ? before.toSpliced(line, 0, note) : before, [
    line,
    ...marks.map((one) => (one > line && note ? one + 1 : one)),
  ]);
  return {
    text: lines.toSpliced(previous - 1, 1, ...joined).join('\n'),
    line: previous,
    drafted: { line: previous, replaces: [previous, line].map((one) => typedCaptionAt(before, one)) },
  };
}

/** The step's lines that send messages and don't lose these yet. */
export const linesThatCanLose = ({ instructions }: ParsedStep, what: 'replies' | 'answer'): number[] => [
  ...new Set(
    instructions.flatMap(({ line, instruction }) =>
      'lost' in instruction && !instruction.lost.includes(what) ? line : [],
    ),
  ),
];

/** The step's lines that send messages and don't hold those for this server yet. */
export const linesThatCanHold = ({ instructions }: ParsedStep, server: ServerId): number[] =>
  instructions.flatMap(({ line, instruction }) =>
    'lost' in instruction && !instruction.heldFor?.includes(server) ? line : [],
  );

const splitAtComments = (source: string) => splitOutsideQuotes(source, /(?=\s*(?:\/\/|／／)| # )/);

export const commentsOf = (source: string): string =>
  splitAtComments(source)
    .slice(1)
    .join('')
    .replace(/^\s*(?=\S)/, ' ');

/** Adds suffixes to these lines, each in its own language and before any comment. */
export function withSuffixes(text: string, at: readonly number[], suffixes: Suffixes): string {
  const withSuffix = (source: string) => {
    const [typed, ...comments] = splitAtComments(source);
    const line = normalize(typed);
    const spelling = spellingOf(inEnglish(line) === line ? 'en' : 'zh');
    return spelling.with(typed.replace(/[.。]?\s*$/, ''), suffixes) + comments.join('');
  };
  return linesOf(text)
    .map((source, i) => (at.includes(i + 1) ? withSuffix(source) : source))
    .join('\n');
}

/** Sets a step's caption, or keeps its words as they are. Either removes its mark, unless its labels still need one. */
export function withCaption(text: string, { own, step }: StepLines, line: number, typed?: string): StoryEdit {
  const needsMark = typed !== undefined && step?.points?.some(({ words }) => words);
  const lines = linesOf(text).filter((one, i) => needsMark || !(own.includes(i + 1) && isMarkLine(one)));
  const parts = captionLineOf(lines[line - 1]);
  if (typed === undefined) return { text: lines.join('\n'), line };
  const caption = printCaptionLine({ start: '>', note: '', ...parts, caption: typed.replace(/\s+/g, ' ').trim() });
  return { text: lines.toSpliced(line - 1, parts ? 1 : 0, caption).join('\n'), line };
}

export const isMarked = (text: string, { own }: StepLines): boolean =>
  linesOf(text).some((one, i) => own.includes(i + 1) && isMarkLine(one));
