/**
 * The names of the servers: S1, S2, … or those of a recording that counts differently, so that the S0 of a log is S0 on
 * the page. Every sentence is about the one run on stage, so its names are kept here, once.
 */
let own: readonly string[] | null = null;
const listeners = new Set<() => void>();

/** Whether a recording's names are of the kind S0, S1, …, so that the page uses them. */
export const areRecordedNamesUsable = (names: readonly string[]): boolean =>
  names.every((name) => /^S\d{1,2}$/.test(name));

/** Sets the names of a recording; none for a simulated run. Names of another kind are listed next to the picture. */
export function setServerNames(names: readonly string[]): void {
  const isUsual = names.every((name, i) => name === `S${i + 1}`);
  const next = !isUsual && areRecordedNamesUsable(names) ? names : null;
  if (next === own) return;
  own = next;
  for (const listener of listeners) listener();
}

/** The name of a server by its id, from 1. */
export const serverName = (id: number): string => own?.[id - 1] ?? `S${id}`;

/** The names that differ from S1, S2, …, or null. */
export const serverNames = (): readonly string[] | null => own;

export function onServerNamesChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
