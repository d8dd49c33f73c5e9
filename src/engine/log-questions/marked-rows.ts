/** Prints a frame's logs with what a table has no syntax for, in a form that still parses as a table. */
import { entryAt, type LogIndex, type ServerId } from '../cluster-model';
import { type LogTable, printTable, SCENARIO_LIMITS, type TableEntry } from '../scenario-text';
import { textOperation } from '../scenario-text/syntax/words';
import type { Frame } from '../trace/frame-types';

interface RowMarks {
  /** `next` is the new configuration during joint consensus. */
  readonly configuration: (members: readonly string[], next: readonly string[] | null) => string;
  readonly snapshot: (index: LogIndex) => string;
}

/** A configuration becomes its entry's text, and a snapshot becomes a comment on its row. */
export function printMarkedRows(table: LogTable, { servers, firstIndex }: Frame, marks: RowMarks): string {
  const namesOf = (ids: readonly ServerId[]) => ids.map((id) => servers[id - 1]?.name ?? `S${id}`);
  const rows = table.rows.map((row, i) => ({
    ...row,
    log: row.log.map((entry, column): TableEntry => {
      const command = entryAt(servers[i].log, table.firstIndex + column)?.command;
      if (command?.type !== 'configuration') return entry;
      const { voters, next } = command.configuration;
      const text = marks.configuration(namesOf(voters), next && namesOf(next));
      const most = SCENARIO_LIMITS.command;
      return { ...entry, command: textOperation(text.length > most ? `${text.slice(0, most - 1)}…` : text) };
    }),
  }));
  const withSnapshot = (line: string) => {
    const index = servers.find(({ name }) => line.startsWith(`${name}:`))?.base ?? 0;
    // The entries before `firstIndex` are in every server's first snapshot.
    return index >= firstIndex ? `${line} // ${marks.snapshot(index)}` : line;
  };
  return printTable({ ...table, rows })
    .split('\n')
    .map(withSnapshot)
    .join('\n');
}
