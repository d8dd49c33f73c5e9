/**
 * Version 6 of the link format: a scenario's text, deflated, and then its run in version 1, 2 or 3. The link holds both,
 * so that it replays the same run however a later version compiles the text. FROZEN like version 1.
 */
import { compressText, decompressText } from './compress-text';
import { RUN_LIMITS } from './run-limits';

export const SCENARIO_LINK_VERSION = 6;

/**
 * Concatenates the version, the compressed source's length in two bytes, the compressed source, and the run's bytes.
 */
export function withScenarioText(text: string, run: readonly number[]): number[] {
  const packed = compressText(text);
  return [SCENARIO_LINK_VERSION, packed.length >> 8, packed.length & 0xff, ...packed, ...run];
}

/** The inverse of `withScenarioText`. Returns null if the bytes are damaged. */
export function splitScenarioText(bytes: readonly number[]): { text: string; run: readonly number[] } | null {
  const end = 3 + bytes[1] * 256 + bytes[2];
  const text = end < bytes.length ? decompressText(bytes.slice(3, end), RUN_LIMITS.scenario) : null;
  return text === null ? null : { text, run: bytes.slice(end) };
}
