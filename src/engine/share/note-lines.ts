import {
  beginsStep,
  SCENE_LINE,
  SECOND_CASE_LINE,
  stepLineOf,
  withoutTrailingNote,
  withUsualMarks,
} from '../scenario-text/syntax/line-kinds';

/**
 * Removes the instructor's notes and marking guides from a lesson's source, even those that are commented out with
 * `//`. Above a scene's first step, an uncommented one is kept as a table row, unless `hasError` makes a misplaced note
 * more likely.
 */
export function withoutNoteLines(text: string, hasError = false): string {
  let isInStep = false;
  return text.replace(/^.*$/gm, (source) => {
    const typed = withoutTrailingNote(source);
    const line = withUsualMarks(typed);
    isInStep = beginsStep(line) || (isInStep && !SCENE_LINE.test(line) && !SECOND_CASE_LINE.test(line));
    const disabled = /^\/\/[/\s]*(.*)/.exec(line)?.[1];
    const isNoRow = isInStep || hasError || disabled !== undefined;
    const keyword = isNoRow ? stepLineOf(withUsualMarks(disabled ?? line))?.keyword : undefined;
    return keyword === 'note' || keyword === 'marking' ? '' : typed;
  });
}
