/** The smallest single replacement that turns `before` into `after`. */
export function changedRange(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before[from] === after[from]) from++;
  let rest = 0;
  while (from + rest < shorter && before.at(-1 - rest) === after.at(-1 - rest)) rest++;
  return { from, to: before.length - rest, insert: after.slice(from, after.length - rest) };
}

/** Whether a selection leaves out nothing of a text but white space. */
export const coversAll = (text: string, from: number, to: number): boolean =>
  from < to && (text.slice(0, from) + text.slice(to)).trim() === '';
