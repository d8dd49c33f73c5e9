// The line that begins a step. Links are made without loading the parser, so this pattern is looser than the parser's:
// any spaces, bullets and list letters may come first.
const STEP = /^\P{L}*(?:[a-z][.)．）\t]\P{L}*)?[>?＞？》〉»›]/iu;
const NOTE = /^[\s\p{Cf}]*(?:(?:note|marking)[\s:：]|备注|评分)/iu;

/**
 * A text without the lecturer's notes and marking guides. Above a scene's first step such a line is a table row, and
 * stays.
 */
export function withoutNoteLines(text: string): string {
  let isInStep = false;
  return text.replace(/^.*$/gm, (line) => {
    isInStep = STEP.test(line) || (isInStep && !/^\s*(?:scene|场景)/i.test(line));
    return isInStep && NOTE.test(line) ? '' : line;
  });
}
