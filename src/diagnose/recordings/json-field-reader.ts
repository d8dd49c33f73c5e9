/** Reads and validates the fields of untrusted JSON, and remembers the first error. */
import { isRecord } from '../../engine/utils';
import { abbreviateValue, type ExpectedFieldValue, type RecordingParseError } from './parse-error';

export type JsonObject = Readonly<Record<string, unknown>>;

/** Larger terms, indexes and counts are errors. */
const MAX_INTEGER = 1_000_000_000_000;

export class JsonFieldReader {
  /** The first error. Values read after it are meaningless. */
  problem: RecordingParseError | null = null;
  /** The current line number, starting at 1. */
  line = 0;

  /** Reports a field with an unexpected value. */
  refuse(field: string | null, expected: ExpectedFieldValue, found: unknown): void {
    this.problem ??= { line: this.line, field, expected, found: abbreviateValue(found) };
  }

  integer(value: unknown, field: string, low = 0, high = MAX_INTEGER): number {
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= low && value <= high) return value;
    this.refuse(field, { type: 'integer', low, high }, value);
    return low;
  }

  number(value: unknown, field: string): number {
    if (typeof value === 'number' && Number.isFinite(value)) return value;
    this.refuse(field, { type: 'number' }, value);
    return 0;
  }

  text(value: unknown, field: string, most = 200): string {
    if (typeof value !== 'string') this.refuse(field, { type: 'text' }, value);
    else if (value.length > most) this.refuse(field, { type: 'shorter', most }, value);
    else return value;
    return '';
  }

  boolean(value: unknown, field: string): boolean {
    if (typeof value === 'boolean') return value;
    this.refuse(field, { type: 'boolean' }, value);
    return false;
  }

  object(value: unknown, field: string): JsonObject {
    if (isRecord(value)) return value;
    this.refuse(field, { type: 'object' }, value);
    return {};
  }

  list(value: unknown, field: string): readonly unknown[] {
    if (Array.isArray(value)) return value;
    this.refuse(field, { type: 'list' }, value);
    return [];
  }

  /** A list of names without duplicates. */
  names(value: unknown, field: string, low: number, high: number): string[] {
    const names = this.list(value, field).map((name, i) => this.text(name, `${field}[${i}]`, 64));
    if (names.length < low || names.length > high || new Set(names).size < names.length) {
      this.refuse(field, { type: 'names', low, high }, value);
    }
    return names;
  }

  oneOf<T extends string>(value: unknown, field: string, values: readonly T[]): T {
    const found = values.find((one) => one === value);
    if (found !== undefined) return found;
    this.refuse(field, { type: 'oneOf', values }, value);
    return values[0];
  }
}
