/** Functions that edit a log table. Every result can be printed and parsed again. Rows and columns are 0-based. */
import {
  highestTermOf,
  initialStatesOf,
  type LogTable,
  SCENARIO_LIMITS,
  type TableEntry,
  type TableRow,
  termsOf,
} from '../../engine/scenario-text';

const lastTermOf = (log: readonly TableEntry[]) => log.at(-1)?.term ?? 0;

/** Updates a row, keeping its commit index within the log and its term at least as high as its last entry's. */
export function withRow(table: LogTable, at: number, change: Partial<TableRow>): LogTable {
  const row = { ...table.rows[at], ...change };
  const least = Math.max(lastTermOf(row.log) + (row.candidate ? 1 : 0), row.leader ? 1 : 0);
  const term = row.term === undefined ? {} : { term: Math.max(row.term, least) };
  return {
    ...table,
    rows: table.rows.with(at, { ...row, ...term, committed: Math.min(row.committed, row.log.length) }),
  };
}

/** Appends an entry. A non-leader copies it from a longer matching log if there is one, preferably a leader's. */
export function withEntryAdded(table: LogTable, at: number): LogTable {
  const { log, leader } = table.rows[at];
  const term = termsOf(table)[at];
  const ahead = table.rows.filter(
    (row) => row.log.length > log.length && log.every((entry, i) => entry.term === row.log[i].term),
  );
  const source = leader ? undefined : (ahead.find((row) => row.leader) ?? ahead[0]);
  const entry = source?.log[log.length] ?? { term: Math.max(1, leader ? term : lastTermOf(log)), command: null };
  return withRow(table, at, { log: [...log, entry] });
}

/** Sets an entry's term and adjusts the other entries as needed, because terms never decrease along a log. */
export function withEntryTerm(table: LogTable, at: number, column: number, term: number): LogTable {
  const log = table.rows[at].log.map((entry, i) => ({
    ...entry,
    term: i === column ? term : (i < column ? Math.min : Math.max)(entry.term, term),
  }));
  return withRow(table, at, { log });
}

export const withLogCut = (table: LogTable, at: number, length: number): LogTable =>
  withRow(table, at, { log: table.rows[at].log.slice(0, length) });

/** Makes row `at` the leader, or clears the leader if `at` is null. Resets votes to their defaults. */
export function withLeader(table: LogTable, at: number | null): LogTable {
  const rows = table.rows.map(({ votedFor: _, candidate, ...row }, i) => ({
    ...row,
    ...(candidate && i !== at && { candidate }),
    leader: false,
  }));
  return at === null ? { ...table, rows } : withRow({ ...table, rows }, at, { leader: true, down: false });
}

/** Leaves out the terms and votes that equal their defaults, so that they adapt to later edits. */
export function withoutUsualTerms(table: LogTable): LogTable {
  const meaning = (one: LogTable) => JSON.stringify(initialStatesOf(one));
  let plain = table;
  for (const field of ['votedFor', 'term'] as const) {
    for (const at of table.rows.keys()) {
      const { [field]: _, ...row } = plain.rows[at];
      const shorter = { ...plain, rows: plain.rows.with(at, row) };
      if (meaning(shorter) === meaning(table)) plain = shorter;
    }
  }
  return plain;
}

/** The terms to offer in a menu: those near `term`, up to one above the highest term in the table. */
export function termsAround(term: number, least: number, table: LogTable): readonly number[] {
  const from = Math.max(least, term - 3);
  const to = Math.min(SCENARIO_LIMITS.term, term + 4, Math.max(term, highestTermOf(table)) + 1);
  return Array.from({ length: to - from + 1 }, (_, i) => from + i);
}
