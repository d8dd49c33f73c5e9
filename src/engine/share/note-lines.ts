// Looser than the parser, which links do without: any spaces, bullets and letters of a list may come first.
const STEP = /^\P{L}*(?:[a-z][.)．）\t]\P{L}*)?[>?＞？》〉»›]/iu;
const NOTE = /^[\s\p{Cf}]*(?:(?:note|marking)[\s:：]|备注|评分)/iu;

/** A text without the lecturer's notes and marking guides. Above the first step, such a line is a row of the table. */
export function withoutNoteLines(text: string): string {
  let isInStep = false;
  return text.replace(/^.*$/gm, (line) => {
    isInStep = STEP.test(line) || (isInStep && !/^\s*(?:scene|场景)/i.test(line));
    return isInStep && NOTE.test(line) ? '' : line;
  });
}
