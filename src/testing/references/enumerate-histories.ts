/** Enumerates the logs that Raft can produce, term by term, as a reference for the searches in engine/log-questions. */

/** One log per server. A log is a string of digits, each of which is the term of one entry. */
export type Logs = readonly string[];

const keyOf = (logs: Logs) => logs.toSorted().join('/');
const lastTerm = (log: string) => Number(log.at(-1) ?? 0);
const isUpToDate = (a: string, b: string) =>
  lastTerm(a) > lastTerm(b) || (lastTerm(a) === lastTerm(b) && a.length >= b.length);

export const electableLogs = (logs: Logs): string[] =>
  logs.filter((log) => logs.filter((other) => isUpToDate(log, other)).length > logs.length / 2);

/**
 * Adds every state that one term can lead to from these logs. Its leader may append until its log has `longest`
 * entries.
 */
function addSuccessors(logs: Logs, term: number, longest: number, to: Set<string>): void {
  for (const elected of new Set(electableLogs(logs))) {
    const followers = logs.toSpliced(logs.indexOf(elected), 1);
    for (let log = elected; log === elected || log.length <= longest; log += term) {
      const beginnings = [...log].map((_, i) => log.slice(0, i + 1));
      let all = new Set([log]);
      for (const own of followers) {
        const options = [own, ...beginnings.filter((beginning) => !own.startsWith(beginning))];
        all = new Set([...all].flatMap((some) => options.map((option) => keyOf([...some.split('/'), option]))));
      }
      for (const key of all) to.add(key);
    }
  }
}

/** Every state that the terms from `first` to `last` can lead to. Terms go up to 9. */
export function reachable(start: Logs, first: number, last: number, longest: number): Set<string> {
  const states = new Set([keyOf(start)]);
  for (let term = first; term <= last; term++) {
    for (const key of [...states]) addSuccessors(key.split('/'), term, longest, states);
  }
  return states;
}

/** The states after further terms in which nothing is appended. */
export function closure(states: Iterable<string>): Set<string> {
  const all = new Set(states);
  for (const key of all) addSuccessors(key.split('/'), 0, 0, all);
  return all;
}

export const isAmong = (states: ReadonlySet<string>, logs: Logs): boolean => states.has(keyOf(logs));

/** All logs of up to `longest` entries with terms up to `terms`. */
export function allLogs(longest: number, terms: number): string[] {
  const logs = [''];
  for (const log of logs) {
    for (let term = Math.max(1, lastTerm(log)); term <= terms && log.length < longest; term++) logs.push(log + term);
  }
  return logs;
}

/** Every way to give each server one of these logs, ignoring the order of the servers. */
export const allTables = (logs: readonly string[], servers: number): Logs[] =>
  servers === 0 ? [[]] : logs.flatMap((log, i) => allTables(logs.slice(i), servers - 1).map((rest) => [log, ...rest]));
