/** General helpers, such as assertions, results, seeded random numbers, and hashes. */

/** Thrown when one of the program's invariants is violated. Invalid input from outside gives a `Result` instead. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/** States an invariant where the code relies on it. */
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition) throw new AssertionError(`Invariant broken: ${invariant}`);
}

/** Ends a switch over a union, so that a new member of the union fails to compile. */
export function assertNever(value: never): never {
  throw new AssertionError(`Unexpected value: ${JSON.stringify(value)}`);
}

/** The outcome of reading untrusted input: a value, or one clear sentence about the problem. */
export type Result<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string };

export const okResult = <T>(value: T): Result<T> => ({ ok: true, value });

export const errorResult = (error: string): { readonly ok: false; readonly error: string } => ({ ok: false, error });

/** The closest number to `value` within [low, high]; `low` if `value` is NaN. */
export function clamp(value: number, low = 0, high = 1): number {
  if (!(value > low)) return low;
  return Math.min(value, high);
}

/** Copies an array. Most of a cluster's arrays are empty, and creating a new one is much faster than slicing those. */
export function copyArray<Element>(list: readonly Element[]): Element[] {
  return list.length === 0 ? [] : list.slice();
}

/** Groups elements by key, in order of first appearance. */
export function groupBy<Element, Key>(all: Iterable<Element>, keyOf: (element: Element) => Key): Map<Key, Element[]> {
  const groups = new Map<Key, Element[]>();
  for (const one of all) {
    const key = keyOf(one);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [one]);
    else group.push(one);
  }
  return groups;
}

/** Counts the elements that pass a test, using binary search. They must all come before the ones that don't. */
export function countLeadingMatches<Element>(all: readonly Element[], passes: (element: Element) => boolean): number {
  let [low, high] = [0, all.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (passes(all[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Whether a value is an object with fields: not an array, not null. */
export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The fields of an untrusted object that pass a test. Anything but an object has none. */
export const validEntries = <Value>(
  saved: unknown,
  isValid: (value: unknown, key: string) => value is Value,
): Record<string, Value> =>
  Object.fromEntries(
    Object.entries(isRecord(saved) ? saved : {}).filter((one): one is [string, Value] => isValid(one[1], one[0])),
  );

/**
 * Counter-based random numbers. The n-th number of a stream depends only on (seed, stream, n), so an action that
 * changes one stream leaves the others unchanged. Uses 32-bit integer arithmetic only, because a shared link must
 * replay identically in every browser.
 *
 * @returns an integer in [0, 2^32)
 */
export function seededRandom(seed: number, stream: number, n: number): number {
  let x = Math.imul(seed ^ 0x9e3779b9, 0x85ebca6b) ^ Math.imul(stream + 0x7f4a7c15, 0xc2b2ae35);
  x = mix(x) ^ Math.imul(n + 0x165667b1, 0x27d4eb2f);
  return mix(mix(x)) >>> 0;
}

/**
 * The n-th number of a stream, uniform over the integers in [low, high], or `low` if that range is empty. The bias is
 * below (high - low) / 2^32.
 */
export function seededRandomBetween(seed: number, stream: number, n: number, low: number, high: number): number {
  const width = high - low + 1;
  if (width <= 1) return low;
  // The product of two 32-bit numbers needs 64 bits, so the halves of the random number are multiplied separately.
  const number = seededRandom(seed, stream, n);
  const upper = number >>> 16;
  const lower = number & 0xffff;
  return low + Math.floor((upper * width + Math.floor((lower * width) / 0x10000)) / 0x10000);
}

/** A finalizer in which each input bit flips each output bit about half of the time. */
function mix(input: number): number {
  let x = input | 0;
  x = Math.imul(x ^ (x >>> 16), 0x21f0aaad);
  x = Math.imul(x ^ (x >>> 15), 0x735a2d97);
  return x ^ (x >>> 15);
}

/** A 64-bit fingerprint of a text, as 16 hexadecimal digits; the same in every JavaScript engine. Not for security. */
export function hashText(text: string): string {
  let a = 0x811c9dc5;
  let b = 0x2f0b4e5a;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    a = Math.imul(a ^ unit, 0x01000193);
    b = Math.imul(b ^ unit, 0x5bd1e995);
    b ^= b >>> 13;
  }
  return hex(a ^ (a >>> 15)) + hex(b ^ (b >>> 16));
}

function hex(value: number): string {
  return (value >>> 0).toString(16).padStart(8, '0');
}

/** JSON can be nested this deep. Code that walks much deeper values would overflow the stack. */
export const MAX_JSON_DEPTH = 100;

export function isJsonTooDeep(text: string): boolean {
  let depth = 0;
  let isInString = false;
  for (let i = 0; i < text.length; i++) {
    const char = text[i];
    if (char === '\\') i++;
    else if (char === '"') isInString = !isInString;
    else if (isInString) continue;
    else if (char === ']' || char === '}') depth--;
    else if ((char === '[' || char === '{') && ++depth > MAX_JSON_DEPTH) return true;
  }
  return false;
}

/** Parses JSON, or returns undefined if the text isn't valid or is nested too deeply. */
export function parseJson(text: string): unknown {
  try {
    return isJsonTooDeep(text) ? undefined : JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function withoutKey<Value>(record: Readonly<Record<number, Value>> = {}, key: number): Record<number, Value> {
  const { [key]: _, ...rest } = record;
  return rest;
}

/** Caches a function's result for each object, which must not change afterward. The cache doesn't keep objects alive. */
export function memoize<Key extends object, Value>(compute: (key: Key) => Value) {
  const results = new WeakMap<Key, Value>();
  return (key: Key): Value => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key) as Value;
  };
}

/** Remembers a function's results for the lines of a text that's parsed again after every edit. */
export function memoizeLines(compute: (line: string) => string): (line: string) => string {
  const known = new Map<string, string>();
  return (line) => {
    if (known.size > 20_000) known.clear();
    if (!known.has(line)) known.set(line, compute(line));
    return known.get(line) as string;
  };
}
