/** Finds a step's lines in a scenario's text, and takes its caption's line apart. */
import { hasPuzzle, linesOf, type ParsedScenario, type ParsedStep, parseLesson } from '../../engine/scenario-text';
import { beginsStep, HEADING, withoutTrailingNote, withUsualMarks } from '../../engine/scenario-text/syntax/line-kinds';
import { isMarkLine } from '../../engine/scenario-text/syntax/mark-lines';
import { isComment } from '../../engine/scenario-text/syntax/wrapped-sentences';

interface CaptionLine {
  /** The sign that begins the step, with any list number before it. */
  readonly start: string;
  readonly caption: string;
  /** A `// note` at the end of the line. */
  readonly note: string;
}

/** Null if the line isn't a caption or a question. After a question, a step may begin with an action. */
export function captionLineOf(line: string): CaptionLine | null {
  const bare = withoutTrailingNote(line);
  const marked = withUsualMarks(bare);
  if (!beginsStep(marked)) return null;
  const { length } = /^.*?[>＞》〉﹥≫»›?？]/.exec(bare)?.[0] ?? '';
  return { start: bare.slice(0, length), caption: bare.slice(length).trim(), note: line.slice(bare.length) };
}

export const printCaptionLine = ({ start, caption, note }: CaptionLine): string =>
  `${start} ${caption}`.trimEnd() + note;

export const typedCaptionAt = (lines: readonly string[], line: number): string =>
  captionLineOf(lines[line - 1])?.caption ?? '';

export interface StepLines {
  /** The numbers of the lines that go when the step does: its own, and the comments between them. */
  readonly own: readonly number[];
  /** The line after which the next step can be added. */
  readonly last: number;
  /** The first and last line of its scene, unless the scene depends on its neighbors or the lesson is a puzzle. */
  readonly scene: readonly [first: number, last: number] | undefined;
  readonly step: ParsedStep | undefined;
  readonly previous: ParsedStep | undefined;
  readonly next: ParsedStep | undefined;
}

/**
 * Where a step is in the whole text, which may go on after the error that ends its preview.
 *
 * @param line where the step begins, or null for the opening of the scene that begins at `sceneLine`
 */
export function stepInText(text: string, sceneLine: number, line: number | null): StepLines | null {
  const parsed = parseLesson(text);
  if (!parsed.ok) return null;
  const [scene, nextScene] = parsed.value.scenes.filter((one) => one.line >= sceneLine);
  const index = scene.steps.findIndex((one) => one.line === line);
  if (line !== null && index < 0) return null;
  const lines = linesOf(text);
  const next = scene.steps[index + 1];
  const end = next?.line ?? nextScene?.line ?? lines.length + 1;
  const typed = scene.stepLines.filter((one) => line !== null && one >= line && one < end);
  const own = lines.flatMap((one, i) => {
    const isInside = i + 1 > typed[0] && i + 1 < (typed.at(-1) ?? 0) && (one.trim() === '' || isRemark(one));
    return typed.includes(i + 1) || isInside || (i + 1 > typed[0] && i + 1 < end && isMarkLine(one)) ? i + 1 : [];
  });
  const last = lastLineBefore(lines, scene, own.at(-1) ?? scene.line, end);
  const isTied =
    scene.isSecondCase || nextScene?.isSecondCase || scene.steps.at(-1)?.prediction || hasPuzzle(parsed.value);
  const range = isTied ? undefined : ([scene.line, (nextScene?.line ?? lines.length + 1) - 1] as const);
  return { own, last, scene: range, step: scene.steps[index], previous: scene.steps[index - 1], next };
}

const isRemark = (line: string) => withUsualMarks(line).startsWith('//');

/** A heading, or a comment right above a caption, belongs to what follows. Buttons stay at the end of their scene. */
function lastLineBefore(lines: readonly string[], { buttons }: ParsedScenario, least: number, end: number): number {
  let last = end - 1;
  let isAboveStep = end <= lines.length;
  for (; last > least; last--) {
    const line = withUsualMarks(lines[last - 1]);
    if (line === '' || HEADING.test(line)) isAboveStep = line !== '';
    else if (isRemark(line) ? !isAboveStep : !isComment(line) && !buttons.some((one) => one.line === last)) break;
  }
  return last;
}
