import { matchLines } from './match-lines';

/** The smallest single replacement that turns `before` into `after`. */
export function changedRange(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before[from] === after[from]) from++;
  let rest = 0;
  while (from + rest < shorter && before.at(-1 - rest) === after.at(-1 - rest)) rest++;
  return { from, to: before.length - rest, insert: after.slice(from, after.length - rest) };
}

/** The replacements that turn `before` into `after`. They leave unchanged lines alone, so a cursor in one stays put. */
export function changedRanges(before: string, after: string): ReturnType<typeof changedRange>[] {
  const [old, next] = [before, after].map((text) => text.split(/(?<=\n)/));
  const pairs = [...matchLines(old, next).entries()].filter(([, was]) => was >= 0);
  let [i, k, offset] = [0, 0, 0];
  return [...pairs, [next.length, old.length]].flatMap(([is, was]) => {
    const gone = old.slice(i, was).join('');
    const { from, to, insert } = changedRange(gone, next.slice(k, is).join(''));
    const range = { from: offset + from, to: offset + to, insert };
    [i, k, offset] = [was + 1, is + 1, offset + gone.length + (old[was]?.length ?? 0)];
    return from === to && insert === '' ? [] : range;
  });
}

/** Whether a selection leaves out nothing of a text but white space. */
export const coversAll = (text: string, from: number, to: number): boolean =>
  from < to && (text.slice(0, from) + text.slice(to)).trim() === '';
