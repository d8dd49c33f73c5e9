import {
  beginsStep,
  HEADING,
  INVISIBLE,
  isLabelAsTyped,
  SCENE_LINE,
  SECOND_CASE_LINE,
  type StepLine,
  stepLineOf,
  withoutTrailingNote,
  withUsualMarks,
} from '../scenario-text/syntax/line-kinds';
import { ANY_QUOTES } from '../scenario-text/syntax/quotes';
import { optionOf } from '../scenario-text/syntax/typography';

/** The comment by which `figure.js` finds a code block that has lost its language. */
export const BLOCK_MARKER = /^\s*\/\/ *raft *$/;

/** The annotations that are shown as typed, like a caption, so that `//` doesn't start a comment in them. */
const SHOWN_IN_FULL: readonly StepLine['keyword'][] = [
  'predict',
  'turn',
  'paper',
  'opening',
  'rule',
  'exercise',
  'hint',
];

/** Matches quoted text, so that it's skipped, or else whatever the parser normalizes to `//` or ` # `. */
const COMMENT = new RegExp(
  String.raw`${ANY_QUOTES.source}|[/／]${INVISIBLE}*[/／]|[#＃](?<=\S[^\S\t]+.)(?=[^\S\t]+\S)`,
  'gu',
);

function withoutComment(typed: string): string {
  const comment = [...typed.matchAll(COMMENT)].find(([, quoted]) => quoted === undefined);
  return comment === undefined ? typed : typed.slice(0, comment.index).trimEnd();
}

/**
 * Removes the instructor's notes, marking guides, and comments from a lesson's source, which then compiles to the same
 * run. Every line keeps its number. This can't recognize a mistyped note, so the text must be one that parses.
 */
export const withoutNoteLines = (text: string): string => withoutPrivateLines(text, false);

/** Like `withoutNoteLines`, but keeps the speaker notes, for an export that has a presenter window. */
export const withOnlySpeakerNotes = (text: string): string => withoutPrivateLines(text, true);

function withoutPrivateLines(text: string, keepsNotes: boolean): string {
  let isInStep = false;
  let hasOptions = false;
  let titleMark: string | undefined;
  return text.replace(/^.*$/gm, (source) => {
    const typed = withoutTrailingNote(source);
    const line = withUsualMarks(typed);
    if (line.startsWith('//')) return BLOCK_MARKER.test(typed) ? typed : '';
    const [, mark] = HEADING.exec(line) ?? [];
    if (mark !== undefined) {
      const isComment = titleMark !== undefined && mark.length === 1;
      titleMark ??= mark;
      // A `#` line below the title is never shown, but without it, a lone `##` part would count only as the title.
      return !isComment ? typed : titleMark.length === 2 ? '#' : '';
    }
    if (beginsStep(line)) {
      isInStep = true;
      hasOptions = line.startsWith('?');
      return typed;
    }
    if (hasOptions && (optionOf(line) !== null || /^(?:if\s|如果)/i.test(line))) return typed;
    // Above a scene's first step, a line that starts with a keyword is the row of a server with that name.
    const detail = isInStep ? stepLineOf(line) : null;
    const keyword = detail?.keyword;
    if (keyword === 'note' && keepsNotes) return typed;
    if (keyword === 'note' || keyword === 'marking') return '';
    hasOptions ||= keyword === 'predict' || keyword === 'turn';
    if (detail && (SHOWN_IN_FULL.includes(detail.keyword) || isLabelAsTyped(detail))) return typed;
    const bare = withoutComment(typed);
    if ([SCENE_LINE, SECOND_CASE_LINE].some((start) => start.test(withUsualMarks(bare)))) isInStep = hasOptions = false;
    return bare;
  });
}
