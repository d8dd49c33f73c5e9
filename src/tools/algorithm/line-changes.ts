/** Finds the words in which a changed line of pseudocode differs from the correct one. */
export interface LinePart {
  readonly change: 'kept' | 'del' | 'ins';
  readonly text: string;
}

/** Splits a line into keywords (with their asterisks), names, and single characters. */
const tokensOf = (line: string): string[] => line.match(/\*[^*]+\*|[\w.]+|./gu) ?? [];

function sharedStart(one: readonly string[], other: readonly string[]): number {
  const end = one.findIndex((token, i) => token !== other[i]);
  return end < 0 ? one.length : end;
}

/** Strikes out tokens until only `wanted` remains. Null if deleting isn't enough. */
function byDeleting(tokens: readonly string[], wanted: readonly string[]): LinePart[] | null {
  const parts: LinePart[] = [];
  let found = 0;
  for (const token of tokens) {
    const change = token === wanted[found] ? 'kept' : 'del';
    if (change === 'kept') found++;
    const before = parts.at(-1)?.change === change ? parts.pop()?.text : '';
    parts.push({ change, text: before + token });
  }
  return found === wanted.length ? parts : null;
}

/** A rewritten phrase is replaced as a whole, because alternating old and new words would be unreadable. */
export function lineChanges(correct: string, changed: string): LinePart[] {
  const [before, after] = [correct, changed].map(tokensOf);
  const start = sharedStart(before, after);
  const end = sharedStart(before.slice(start).reverse(), after.slice(start).reverse());
  const [removed, added] = [before, after].map((tokens) => tokens.slice(start, tokens.length - end));
  const part = (change: LinePart['change'], tokens: readonly string[]) => ({ change, text: tokens.join('') });
  return [
    part('kept', before.slice(0, start)),
    ...(byDeleting(removed, added) ?? [part('del', removed), part('ins', added)]),
    part('kept', before.slice(before.length - end)),
  ].filter(({ text }) => text !== '');
}
