/**
 * A short hash (FNV-1a) for IDs. Classes' votes are saved under such IDs, so the result must never change.
 *
 * @param before the hash of a text that comes first, so that `hashOf(b, hashOf(a))` equals `hashOf(a + b)`
 */
export function hashOf(text: string, before = '1'): string {
  const step = (sum: number, letter: string) => Math.imul(sum ^ (letter.codePointAt(0) ?? 0), 0x01000193);
  return ([...text].reduce(step, Number.parseInt(before, 36)) >>> 0).toString(36);
}
