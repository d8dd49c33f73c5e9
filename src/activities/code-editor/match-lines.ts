/** For each new line, the index of the old line that it is, or -1 if an edit added or changed it. */
export function matchLines(before: readonly string[], after: readonly string[]): number[] {
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head++;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const matches = after.map((_, i) =>
    i < head ? i : i >= after.length - tail ? i + before.length - after.length : -1,
  );
  // What's left between the two ends is matched by its longest common subsequence.
  const [old, next] = [before, after].map((lines) => lines.slice(head, lines.length - tail));
  const longest = Array.from({ length: old.length + 1 }, () => new Uint16Array(next.length + 1));
  for (let i = old.length - 1; i >= 0; i--)
    for (let k = next.length - 1; k >= 0; k--)
      longest[i][k] = old[i] === next[k] ? longest[i + 1][k + 1] + 1 : Math.max(longest[i + 1][k], longest[i][k + 1]);
  for (let [i, k] = [0, 0]; i < old.length && k < next.length;) {
    if (old[i] === next[k]) matches[head + k++] = head + i++;
    else if (longest[i + 1][k] >= longest[i][k + 1]) i++;
    else k++;
  }
  return matches;
}
