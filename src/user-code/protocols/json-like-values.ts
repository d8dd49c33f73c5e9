/** Validates and freezes the state that user code leaves in a server, so that it can be stored, sent and shown. */
import type { JsonLikeFields, JsonLikeValue } from '../../engine/protocols/user-defined/behavior-types';

/**
 * The size limit for a value, such as a server's state or a message. It counts elements, and the characters in keys and
 * changed strings.
 */
const MAX_STATE_SIZE = 50_000;

/** A copy that can be changed. */
export function mutableCopy<T extends JsonLikeValue>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(mutableCopy) as unknown as T;
  const copy: Record<string, JsonLikeValue> = {};
  for (const name of Object.keys(value)) copy[name] = mutableCopy((value as JsonLikeFields)[name]);
  return copy as T;
}

/**
 * A frozen copy of the value. Parts that equal those in `before` are reused, so a long history needs little memory.
 * Throws an error for the user if a part isn't a plain value.
 *
 * @param name the value's name in the user's code
 */
export function freezeJsonLikeValue(value: unknown, before: JsonLikeValue | undefined, name: string): JsonLikeValue {
  try {
    return new Freezer(false).take(value, before, name);
  } catch {
    return new Freezer(true).take(value, before, name);
  }
}

class Freezer {
  private size = 0;
  /** Whether to track the path of each part, which doubles the time. */
  private readonly names: boolean;

  constructor(names: boolean) {
    this.names = names;
  }

  take(value: unknown, before: JsonLikeValue | undefined, name: string): JsonLikeValue {
    if (value === before) return before as JsonLikeValue;
    switch (typeof value) {
      case 'string':
        this.grow(value.length, name);
        return value;
      case 'boolean':
        return value;
      case 'number':
        if (Number.isFinite(value)) return value;
        throw new TypeError(`${name} is ${value}.`);
      case 'undefined':
        return null;
      case 'object':
        return value === null
          ? null
          : Array.isArray(value)
            ? this.list(value, before, name)
            : this.fields(value, before, name);
      default:
        throw new TypeError(`${name} is a ${typeof value}. Keep numbers, texts, lists and plain objects.`);
    }
  }

  private list(value: readonly unknown[], before: JsonLikeValue | undefined, name: string): JsonLikeValue {
    const old = Array.isArray(before) ? (before as readonly JsonLikeValue[]) : [];
    this.grow(value.length, name);
    const list = Array.from(value, (one, i) => this.take(one, old[i], this.names ? `${name}[${i}]` : name));
    const isSame = before === old && old.length === list.length && list.every((one, i) => one === old[i]);
    return isSame ? old : Object.freeze(list);
  }

  private fields(value: object, before: JsonLikeValue | undefined, name: string): JsonLikeValue {
    const prototype = Object.getPrototypeOf(value);
    if (prototype !== null && prototype !== Object.prototype) {
      throw new TypeError(`${name} is a ${prototype.constructor?.name}. Keep numbers, texts, lists and plain objects.`);
    }
    const old =
      typeof before === 'object' && before !== null && !Array.isArray(before) ? (before as JsonLikeFields) : null;
    const fields: Record<string, JsonLikeValue> = {};
    let isSame = old !== null;
    for (const [key, one] of Object.entries(value)) {
      // A field set to undefined counts as deleted.
      if (one === undefined) continue;
      this.grow(key.length + 1, name);
      fields[key] = this.take(one, old?.[key], this.names ? `${name}.${key}` : name);
      isSame &&= old !== null && Object.hasOwn(old, key) && fields[key] === old[key];
    }
    if (isSame && old !== null && Object.keys(old).length === Object.keys(fields).length) return old;
    return Object.freeze(fields);
  }

  private grow(by: number, name: string): void {
    this.size += by;
    if (this.size > MAX_STATE_SIZE) throw new RangeError(`${name} has grown too large.`);
  }
}
