/** The item that a key moves the focus to in a row of buttons, or null if the key doesn't move it. */
export function itemAfterKey(key: string, current: number, count: number): number | null {
  const [before, after] = [Math.max(0, current - 1), Math.min(count - 1, current + 1)];
  const next = { ArrowLeft: before, ArrowUp: before, ArrowRight: after, ArrowDown: after, Home: 0, End: count - 1 }[
    key
  ];
  return count === 0 ? null : (next ?? null);
}
