/** Parses and validates typed numbers. */
import { type DialogTexts, formatNumber } from '../../i18n';

export interface NumberInputRange {
  readonly min: number;
  readonly max: number;
  /** The factor that converts the typed number to the value, such as 1000 for milliseconds to microseconds. */
  readonly factor: number;
}

export const MILLISECONDS_INPUT_RANGE: NumberInputRange = { min: 0, max: 600_000, factor: 1000 };
export const PERCENT_INPUT_RANGE: NumberInputRange = { min: 0, max: 100, factor: 10_000 };

export interface ParsedNumberInput {
  readonly value: number;
  /** The error message, or null. */
  readonly fault: string | null;
}

/** A number with thousands separators, as the page prints it, such as 1,044. */
const GROUPED = /^-?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d*)?$/;

/**
 * Parses a typed number within a range into an integer value. It may be in full-width characters, and a comma is a
 * decimal point unless it separates thousands.
 */
export function parseNumberInput(
  text: string,
  { min, max, factor }: NumberInputRange,
  faults: DialogTexts['app']['faults'],
): ParsedNumberInput {
  const typed = text.normalize('NFKC').trim().replace('。', '.').replace('−', '-');
  const plain = typed.replaceAll(',', GROUPED.test(typed) ? '' : '.');
  const number = /^-?\d*\.?\d+$|^-?\d+\.$/.test(plain) ? Number(plain) : Number.NaN;
  if (!Number.isFinite(number)) return { value: 0, fault: faults.number };
  if (number < min || number > max) return { value: 0, fault: faults.range(formatNumber(min), formatNumber(max)) };
  return { value: Math.round(number * factor), fault: null };
}

/** Formats a value without trailing zeros. */
export function formatNumberInput(value: number, { factor }: NumberInputRange): string {
  return String(value / factor);
}
