/** Writes the lines that say how a story is shown: what a step points at, and what its scene's picture leaves out. */

import { linesOf } from '../../engine/scenario-text';
import { withoutComment } from '../../engine/scenario-text/parse/parse-scenario';
import { inEnglish } from '../../engine/scenario-text/syntax/chinese-lines';
import type { MenuPart, Spelling } from '../../engine/scenario-text/syntax/line-spelling';
import { isMarkLine } from '../../engine/scenario-text/syntax/mark-lines';
import { normalize } from '../../engine/scenario-text/syntax/typography';
import { keyOfTarget, type Party, type PointTarget } from '../../engine/trace/step-subject';
import type { StepPicture } from '../../steps/step';
import { type PreviewStep, previewOf } from './preview';
import { type StepLines, stepInText } from './step-lines';
import { commentsOf, type StoryEdit } from './story-edits';

export const pointAt = ({ step }: StepLines, target: PointTarget) =>
  step?.points?.find((one) => one.target && keyOfTarget(one.target) === keyOfTarget(target));

export function spellTarget(target: PointTarget, names: readonly string[], { point }: Spelling): string {
  const party = ({ type, id }: Party) => (type === 'server' ? names[id - 1] : point.client(id));
  if (target.type === 'arrow') return point.arrow(party(target.from), party(target.to), target.isLate);
  return target.type === 'entry' ? point.entry(names[target.server - 1], target.index) : party(target);
}

/** Adds a `point at` line, or replaces the one for the same target. A scene's opening becomes a step for it. */
export function withPoint(text: string, place: StepLines, target: PointTarget, added: string): StoryEdit {
  const lines = linesOf(text);
  const { step, last } = place;
  if (step === undefined) return { text: lines.toSpliced(last, 0, '', '>', added).join('\n'), line: last + 2 };
  const old = pointAt(place, target)?.line;
  if (old) return { text: lines.with(old - 1, added + commentsOf(lines[old - 1])).join('\n'), line: step.line };
  // The lines below a question's options may belong to a wrong answer.
  const own = [...step.instructions, ...(step.points ?? [])].map(({ line }) => line);
  const after = Math.max(step.line + Number(isMarkLine(lines[step.line] ?? '')), ...own);
  return { text: lines.toSpliced(after, 0, added).join('\n'), line: step.line };
}

/** A choice in the picture's menu. The ring is the one that isn't a part, and without it there are rows. */
export type PictureChoice = MenuPart | 'ring';

export function isChosen(picture: StepPicture | undefined, choice: PictureChoice): boolean {
  if (choice === 'ring') return picture?.arrangement === 'ring';
  return !picture?.without?.includes(choice) && !(choice === 'timers' && picture?.hasIdleTimers);
}

/**
 * Changes the line that decides a choice for this step. If there's none, the new line goes at the top of the scene, so
 * that the picture stays the same from step to step.
 */
export function withChoice(
  text: string,
  step: PreviewStep,
  { last, step: parsed }: StepLines,
  [choice, isOn]: readonly [PictureChoice, boolean],
  spelling: Spelling,
): StoryEdit {
  const lines = linesOf(text);
  const added = choice === 'ring' ? spelling.arrangement(isOn ? 'ring' : 'rows') : spelling.part(choice, isOn);
  const said = (source: string) => inEnglish(normalize(withoutComment(source))).toLowerCase();
  const decides = new RegExp(choice === 'ring' ? '^as \\w' : `^(?:show|hide) [^:]*\\b${choice}\\b`);
  // A question has tallies only if it asks for them itself.
  const question = choice === 'tallies' && parsed?.options ? parsed.line : undefined;
  const opening = question ? last : (stepInText(text, step.scene.line, null)?.last ?? last);
  const index = lines.findLastIndex(
    (one, i) => i >= (question ?? step.scene.line) - 1 && i < last && decides.test(said(one)),
  );
  const edit = (at: number, gone: number, ...put: string[]): StoryEdit => {
    const line = step.line ?? step.from ?? step.scene.line;
    return { text: lines.toSpliced(at, gone, ...put).join('\n'), line: line + (at < line - 1 ? put.length - gone : 0) };
  };
  if (index < 0) return edit(opening, 0, added);
  // A line that names other parts too stays as it is, and the later line wins.
  if (said(lines[index]).split(/[\s,]+/).length > 2 || commentsOf(lines[index])) return edit(index + 1, 0, added);
  const bare = edit(index, 1);
  const same = previewOf(bare.text).preview?.steps[previewOf(text).preview?.steps.indexOf(step) ?? -1];
  return same && isChosen(same.picture, choice) === isOn ? bare : edit(index, 1, added);
}
