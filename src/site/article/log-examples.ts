/** The tables that the logs figure offers, and how it explains a vote. */
import { tableOfLogs } from '../../engine/log-questions';
import type { LogTable, TableRow } from '../../engine/scenario-text';

function tableOf(logs: string, names: readonly string[] = []): LogTable {
  const table = tableOfLogs(logs.split(' ').map((log) => [...log].map(Number)));
  return { ...table, rows: table.rows.map((row, i) => ({ ...row, name: names[i] ?? row.name })) };
}

/** `candidate` is the row that's selected first. `asked` is the index, in the first row, of the entry to explain. */
export const LOG_EXAMPLES = [
  { id: 'five', candidate: 2, asked: 4, table: tableOf('11233 1123 112 11222 11') },
  {
    id: 'figure7',
    candidate: 1,
    asked: 10,
    table: tableOf('1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333', [
      'L',
      '(a)',
      '(b)',
      '(c)',
      '(d)',
      '(e)',
      '(f)',
    ]),
  },
  { id: 'figure8', candidate: 4, asked: 2, table: tableOf('124 12 12 1 13') },
] as const;

/** Compares a voter's log with a candidate's: by their last terms if those differ, and otherwise by length. */
export function comparisonOf(voter: TableRow, candidate: TableRow) {
  const [own, theirs] = [voter, candidate].map(({ log }) => log.at(-1)?.term ?? 0);
  if (own !== theirs) return own > theirs ? 'laterTerm' : own === 0 ? 'empty' : 'earlierTerm';
  if (voter.log.length === candidate.log.length) return 'same';
  return voter.log.length > candidate.log.length ? 'longer' : 'shorter';
}
