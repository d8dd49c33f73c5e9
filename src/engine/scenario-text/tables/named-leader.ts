import type { Instruction, LogTable, ServerRef } from '../scenario-types';
import { LEADER } from './parse-row';

const LEADER_NAME = new RegExp(`^(?:${LEADER}) ?\\d?$`, 'i');

/** The server that must be the leader for this line to work. */
function requiredLeader(line: Instruction): ServerRef | null {
  if (line.type === 'heartbeats' || line.type === 'copy') return line.server;
  if (line.type === 'transfer' || line.type === 'add' || line.type === 'remove') return 'leader';
  return line.type === 'request' && line.server === 'leader' ? 'leader' : null;
}

/**
 * Makes a row named “Leader” the leader if it has to act as one before any election. Otherwise it's only a name, because
 * a scenario may go on to elect that server.
 */
export function withNamedLeader(table: LogTable, lines: readonly Instruction[]): LogTable {
  if (table.rows.some(({ leader, candidate }) => leader || candidate)) return table;
  const election = lines.findIndex(({ type }) => /^(?:timeout|elect|wait.*)$/.test(type));
  const required = (election < 0 ? lines : lines.slice(0, election)).map(requiredLeader);
  const named = table.rows.filter(({ name, term }) => LEADER_NAME.test(name) && term !== 0);
  const isRequired = (id: number) => required.includes(id) || (named.length === 1 && required.includes('leader'));
  const rows = table.rows.map((row, i) => (named.includes(row) && isRequired(i + 1) ? { ...row, leader: true } : row));
  return { ...table, rows };
}

/**
 * The names of the rows that are called “Leader” but start as followers, so that the author can be warned. It skips the
 * server that runs in the scenario's first election, and is empty if the table has a leader.
 */
export function leadersInNameOnly({ rows }: LogTable, lines: readonly Instruction[]): string[] {
  if (rows.some(({ leader }) => leader)) return [];
  const [elected] = lines.flatMap((line) =>
    line.type === 'elect' ? line.server : line.type === 'timeout' ? line.servers : [],
  );
  return rows.flatMap(({ name, down, candidate }, i) =>
    LEADER_NAME.test(name) && !down && !candidate && elected !== i + 1 ? name : [],
  );
}
