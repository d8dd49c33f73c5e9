/**
 * The names of the servers on stage, or null for the default S1, S2, and so on. They come from a scenario, or from a
 * recording that numbers its servers differently, so that S0 in a log is also S0 on the page. They're global because
 * every sentence is about the one run on stage.
 */
import type { Trace } from '../engine/trace/trace-types';

let customNames: readonly string[] | null = null;
let isOfRecording = false;
const listeners = new Set<() => void>();

/** Whether a recording's names look like S0, S1, and so on, in which case the page uses them. */
export const areRecordedNamesUsable = (names: readonly string[]): boolean =>
  names.every((name) => /^S\d{1,2}$/.test(name));

/** Sets the names for the run on stage. If a recording's names aren't usable, they're listed beside the picture. */
export function setServerNames({ source, run }: Pick<Trace, 'source' | 'run'>): void {
  const recorded = source.origin?.nodes ?? [];
  const names = run.config.names ?? (areRecordedNamesUsable(recorded) ? recorded : []);
  const next = names.every((name, i) => name === `S${i + 1}`) ? null : names;
  isOfRecording = run.config.names === undefined;
  if (next?.join('\n') === customNames?.join('\n')) return;
  customNames = next;
  for (const listener of listeners) listener();
}

/**
 * Calls `makeTexts` with different server names, for a run that isn't the one on stage, as in a figure or a handout.
 */
export function withServerNames<T>(names: readonly string[] | undefined, makeTexts: () => T): T {
  const onStage = customNames;
  customNames = names ?? (isOfRecording ? onStage : null);
  try {
    return makeTexts();
  } finally {
    customNames = onStage;
  }
}

/** A server's display name. IDs start at 1. */
export const serverName = (id: number): string => customNames?.[id - 1] ?? `S${id}`;

/** The custom server names, or null if the defaults are in use. */
export const serverNames = (): readonly string[] | null => customNames;

export function onServerNamesChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
