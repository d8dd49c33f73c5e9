/** A scenario's title, which is its `#` line. */
import { HEADING, withoutTrailingNote, withUsualMarks } from '../../engine/scenario-text/syntax/line-kinds';
import { isTitleMarkLine } from '../../engine/scenario-text/syntax/mark-lines';

const headingOf = (line: string) => HEADING.exec(withUsualMarks(withoutTrailingNote(line)));

/** The index of the title's line, or -1. Among several headings, one with `##` begins a part instead. */
function titleIndexIn(lines: readonly string[]): number {
  const [first = -1, second] = lines.flatMap((line, i) => (/[#＃]/.test(line) && headingOf(line) ? i : []));
  return second !== undefined && headingOf(lines[first])?.[1].length !== 1 ? -1 : first;
}

/** The number of the title's line, or 0. */
export const titleLineOf = (text: string): number => titleIndexIn(text.split(/\r\n?|\n/)) + 1;

/** Empty if the text has no title. */
export function typedTitleOf(text: string): string {
  const lines = text.split(/\r\n?|\n/);
  return headingOf(lines[titleIndexIn(lines)] ?? '')?.[2].trim() ?? '';
}

/** Sets the title, or removes it if it's empty. A note at the end of its line stays, but its mark goes. */
export function withTitle(text: string, typed: string): string {
  const lines = text.split(/\r\n?|\n/).filter((line) => !isTitleMarkLine(line));
  const at = titleIndexIn(lines);
  const title = typed.replace(/\s+/g, ' ').trim();
  const note = at < 0 ? '' : lines[at].slice(withoutTrailingNote(lines[at]).length);
  const line = (title === '' ? note : `# ${title}${note}`).trim();
  return lines.toSpliced(Math.max(0, at), Number(at >= 0), ...(line === '' ? [] : [line])).join('\n');
}
