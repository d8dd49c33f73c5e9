/** A text for the audience: without the lecturer's notes and marking guides. Above the first step, such a line is a row of the table. */
export function withoutNoteLines(text: string): string {
  let isInStep = false;
  return text.replace(/^.*$/gm, (line) => {
    isInStep = /^\s*[>?＞？]/.test(line) || (isInStep && !/^\s*(?:scene|场景)/i.test(line));
    return isInStep && /^\s*(?:(?:note|marking)[\s:]|备注|评分)/i.test(line) ? '' : line;
  });
}
