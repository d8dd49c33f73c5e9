/** Finds likely mistakes in a lesson. The lesson still plays, so they are reported as notes, not as errors. */
import { findViolations } from '../invariants/safety-monitor';
import { closestSpelling } from '../spelling-suggestions';
import { harmlessOptionsIn } from './compile/harmless-options';
import { excerpt, type ScenarioError } from './scenario-errors';
import type { CompiledScenario, Lesson, ReadingNote } from './scenario-types';
import { WORD_PLACEHOLDER } from './syntax/lesson-words';
import { stepLineOf } from './syntax/line-kinds';
import { optionOf } from './syntax/typography';
import { narratesOutcome } from './syntax/unknown-lines';

const isComment = (line: string) => /^(?:\/\/|```|~~~)/.test(line);

const PROSE_KEYWORDS = ['note', 'predict', 'turn', 'opening', 'rule', 'exercise', 'marking'];

const isProse = (line: string) =>
  /^(?:[>?]|(?:if |如果).*[:：])/i.test(line) ||
  optionOf(line) !== null ||
  PROSE_KEYWORDS.includes(stepLineOf(line)?.keyword ?? '');

const endsSentence = (line: string) => /[\p{Sentence_Terminal}…][\p{Quotation_Mark})）*_`]*$/u.test(line.slice(-9));

/** A line longer than this may have been wrapped, since editors wrap at about 72 columns. */
const LONG_LINE = 60;

/** Whether a line looks like the rest of the sentence directly above it. */
function continues(above: string, line: string): boolean {
  if (!isProse(above) || isComment(line)) return false;
  if (line.startsWith('>')) {
    return (
      above.startsWith('>') && (!endsSentence(above) || above.length > LONG_LINE || /^>\s*(?:\p{Ll}|$)/u.test(line))
    );
  }
  if (isProse(line) && stepLineOf(line) !== null && /^[>?]/.test(above) && !endsSentence(above)) {
    // In "…, and you should / note that …", `note` is part of the sentence and not a keyword.
    const runsOn = /^(?:[a-z]+ \p{Ll}|\p{sc=Han}{3})/u.test(line);
    return /[,，、]$/.test(above) || (runsOn && (endsSentence(line) || above.length > LONG_LINE));
  }
  return !isProse(line) && !line.startsWith('#') && !endsSentence(above) && endsSentence(line);
}

/** Finds sentences that were wrapped onto a second line. `lines` is the whole source, after `withUsualMarks`. */
export const wrappedSentencesIn = (lines: readonly string[]): ReadingNote[] =>
  lines.flatMap((text, i) =>
    i > 0 && continues(lines[i - 1], text) ? { type: 'wrapped', line: i + 1, text: excerpt(text) } : [],
  );

/** Whether a line that causes an error is the rest of the option above it. */
function continuesOption(lines: readonly string[], line: number): boolean {
  const [above = '', text = '', below = ''] = [lines[line - 2], lines[line - 1], lines[line]];
  if (optionOf(above) === null || text === '' || isProse(text) || isComment(text)) return false;
  return optionOf(below) !== null || (!endsSentence(above) && above.length > LONG_LINE);
}

/**
 * A better error for a line that can't be parsed because it continues a wrapped sentence, or null for any other line.
 */
export function wrappedSentenceAt(lines: readonly string[], error: ScenarioError): ScenarioError | null {
  const wrapped = (line: number) => ({ type: 'wrapped', line, text: excerpt(lines[line - 1]) }) as const;
  if (continuesOption(lines, error.line)) return wrapped(error.line);
  // If the second line of a wrapped option looks like an action, it ends the list, so the error is on the next option.
  if (error.type === 'strayOption' && continuesOption(lines, error.line - 1)) return wrapped(error.line - 1);
  const [above = '', line = ''] = [lines[error.line - 2], lines[error.line - 1]];
  const isLikeNoLine =
    (error.type === 'unsayable' ||
      (error.type === 'unknownLine' && ((error.hint === null && !error.forms?.length) || error.isSentence))) &&
    !narratesOutcome(line) &&
    isProse(above) &&
    !endsSentence(above);
  return !isProse(line) && (isLikeNoLine || continues(above, line)) ? wrapped(error.line) : null;
}

/** Warns about `//` in text that's shown in full, such as a caption or an option, where it doesn't start a comment. */
export const visibleCommentsIn = (lines: readonly string[]): ReadingNote[] =>
  lines.flatMap((line, i) => {
    const keyword = stepLineOf(line)?.keyword;
    const isShown =
      (isProse(line) || line.startsWith('#') || keyword === 'hint') && keyword !== 'note' && keyword !== 'marking';
    const comment = isShown && /(?<![:/])(?:\/\/|／／).*/.exec(line.replace(/`[^`]*`/g, ''))?.[0];
    return comment ? { type: 'visibleComment', line: i + 1, text: excerpt(comment) } : [];
  });

/** A word in braces. `{a}` and `{S1}` do not match, because they are more likely sets. */
const PLACEHOLDER = /[{｛] ?(?:[\p{L}\p{M}]{2,20}|\p{sc=Han}) ?[}｝]/gu;

/**
 * Warns about the first use of each placeholder that won't be replaced.
 *
 * @param wordLine the line number of the `word` setting, or null
 */
export function strayPlaceholdersIn(lines: readonly string[], wordLine: number | null): ReadingNote[] {
  const notes = new Map<string, ReadingNote>();
  for (const [i, line] of lines.entries()) {
    if (isComment(line)) continue;
    const hasWord = wordLine !== null && !line.startsWith('#') && (i >= wordLine || isProse(line));
    for (const [text] of line.replace(/`[^`]*`/g, '').matchAll(PLACEHOLDER)) {
      if (notes.has(text) || (hasWord && text === WORD_PLACEHOLDER)) continue;
      notes.set(text, { type: 'placeholder', line: i + 1, text });
    }
  }
  return [...notes.values()];
}

/** The IDs of each chapter's steps, separated by spaces. */
type StepIds = Readonly<Record<string, string>>;

function unknownPlace(place: string, chapters: StepIds): Omit<ReadingNote, 'line'> | null {
  const [chapter, step] = place.split('/');
  if (!Object.hasOwn(chapters, chapter))
    return {
      type: 'unknownChapter',
      text: chapter,
      hint: closestSpelling(chapter, Object.keys(chapters)) ?? undefined,
    };
  const steps = chapters[chapter].split(' ');
  if (step === undefined || steps.includes(step)) return null;
  const near = closestSpelling(step, steps);
  return { type: 'unknownStep', text: place, hint: near === null ? undefined : `${chapter}/${near}` };
}

export const isAboutDisks = ({ type }: ReadingNote): boolean => type === 'disksFinished' || type === 'luckyWrite';

/** Leaves out the note on why a crash did no harm if the scene does break safety. */
const notesOfScene = ({ notes, run, end }: CompiledScenario): ReadingNote[] =>
  notes.filter((note) => !isAboutDisks(note) || findViolations(run, end).length === 0);

export const isLuckyScene = (scene: CompiledScenario): boolean => notesOfScene(scene).some(isAboutDisks);

/** The notes for all scenes, in line order. The engine doesn't know the chapters, so the caller passes them in. */
export function notesOfLesson({ scenes }: Lesson, chapters: StepIds): ReadingNote[] {
  const unknown = scenes
    .flatMap(({ steps }) => steps)
    .flatMap(({ chapter, line, detailLines }): ReadingNote[] => {
      const note = chapter === undefined ? null : unknownPlace(chapter, chapters);
      return note === null ? [] : [{ ...note, line: detailLines.chapter ?? line }];
    });
  return [...scenes.flatMap(notesOfScene), ...unknown, ...scenes.flatMap(harmlessOptionsIn)].sort(
    (a, b) => a.line - b.line,
  );
}
