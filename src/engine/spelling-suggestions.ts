/** Suggestions for misspelled names. */

/** The most similar of `words`, or null if none is close. */
export function closestSpelling(word: string, words: readonly string[]): string | null {
  const [nearest] = words
    .map((other) => ({ other, distance: other.startsWith(word) ? 0 : editDistance(word, other) }))
    .filter(({ distance }) => distance <= Math.max(1, word.length / 3))
    .sort((a, b) => a.distance - b.distance);
  return word === '' ? null : (nearest?.other ?? null);
}

/** The edit distance, where swapping two adjacent characters counts as one edit. */
export function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const changed = rows[i - 1][j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row.push(Math.min(rows[i - 1][j] + 1, row[j - 1] + 1, changed, isSwapped ? rows[i - 2][j - 2] + 1 : changed));
    }
    rows.push(row);
  }
  return rows[a.length][b.length];
}
