/**
 * The names of the servers: S1, S2, …, those that a scenario gives them, or those of a recording that counts differently,
 * so that the S0 of a log is S0 on the page.
 * Every sentence is about the one run on stage, so its names are kept here, once.
 */
import type { Trace } from '../engine/trace/trace-types';

let own: readonly string[] | null = null;
let isOfRecording = false;
const listeners = new Set<() => void>();

/** Whether a recording's names are of the kind S0, S1, …, so that the page uses them. */
export const areRecordedNamesUsable = (names: readonly string[]): boolean =>
  names.every((name) => /^S\d{1,2}$/.test(name));

/** Sets the names of the run on stage. A recording's names of another kind are listed next to the picture. */
export function setServerNames({ source, run }: Pick<Trace, 'source' | 'run'>): void {
  const recorded = source.origin?.nodes ?? [];
  const names = run.config.names ?? (areRecordedNamesUsable(recorded) ? recorded : []);
  const next = names.every((name, i) => name === `S${i + 1}`) ? null : names;
  isOfRecording = run.config.names === undefined;
  if (next?.join('\n') === own?.join('\n')) return;
  own = next;
  for (const listener of listeners) listener();
}

/** Makes texts about a run that need not be the one on stage, as a figure or a handout does. */
export function withServerNames<T>(names: readonly string[] | undefined, makeTexts: () => T): T {
  const onStage = own;
  own = names ?? (isOfRecording ? onStage : null);
  try {
    return makeTexts();
  } finally {
    own = onStage;
  }
}

/** The name of a server by its id, from 1. */
export const serverName = (id: number): string => own?.[id - 1] ?? `S${id}`;

/** The names that differ from S1, S2, …, or null. */
export const serverNames = (): readonly string[] | null => own;

export function onServerNamesChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
