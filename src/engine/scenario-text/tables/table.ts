/** Fills in what a table leaves out, and prints a table as text. */
import type { ServerId, Term } from '../../cluster-model';
import type { InitialServerState } from '../../sim';
import { linesOf, parseLesson } from '../parse/parse-lesson';
import type { LogTable, TableRow } from '../scenario-types';
import { printCommand, splitOutsideQuotes } from '../syntax/words';
import { termsOf } from './assumed-terms';

/**
 * The initial server states for a table. A running candidate starts one term earlier, because the run begins by making
 * it time out.
 */
export function initialStatesOf(table: LogTable): InitialServerState[] {
  const { rows } = table;
  const terms = termsOf(table);
  // A command needs to be written only once for all copies of an entry.
  const commandAt = (at: number, term: Term) =>
    rows.find(({ log }) => log[at]?.term === term && log[at].command !== null)?.log[at].command ?? null;
  return rows.map(({ log, votedFor, committed, leader, candidate, down }, i) => ({
    currentTerm: candidate && !down ? terms[i] - 1 : terms[i],
    votedFor: votedFor !== undefined ? votedFor : leader || candidate ? i + 1 : leaderOfTerm(table, terms, terms[i]),
    log: log.map((entry) => entry.term),
    commands: log.map((entry, at) => entry.command ?? commandAt(at, entry.term)),
    ...(committed > 0 && { committed }),
    ...(leader && { leader }),
    ...(down && { crashed: true }),
  }));
}

/**
 * The server that the table marks as the term's leader or, failing that, the one with the most entries from that term.
 */
function leaderOfTerm({ rows }: LogTable, terms: readonly Term[], term: Term): ServerId | null {
  const named = rows.findIndex((row, i) => row.leader && terms[i] === term);
  if (named >= 0) return named + 1;
  const counts = rows.map(({ log }) => log.filter((entry) => entry.term === term).length);
  const most = Math.max(...counts);
  return most === 0 ? null : counts.indexOf(most) + 1;
}

/** Prints a table in scenario syntax. */
export function printTable({ firstIndex, rows }: LogTable): string {
  const names = rows.map(({ name }) => name);
  const lines = rows.map((row) => printRow(row, names));
  const isEmpty = lines.every((line, i) => line === `S${i + 1}:`);
  const first = firstIndex > 1 ? [`first entry ${firstIndex}`] : [];
  const count = isEmpty || rows.length === 1 ? [`servers ${rows.length}`] : [];
  return [...first, ...count, ...(isEmpty ? [] : lines)].join('\n');
}

function printRow(
  { name, log, committed, leader, candidate, term, votedFor, down }: TableRow,
  names: readonly string[],
): string {
  const cells = log.map(({ term, command }) => (command === null ? `${term}` : `${term}:${printCommand(command)}`));
  if (committed > 0) cells.splice(committed, 0, '|');
  const parts = [
    cells.join(' '),
    leader && 'leader',
    candidate && 'candidate',
    term !== undefined && `term ${term}`,
    votedFor !== undefined && `voted for ${votedFor === null ? 'nobody' : names[votedFor - 1]}`,
    down && 'down',
  ];
  return `${name}: ${parts.filter(Boolean).join(', ')}`.trimEnd();
}

/**
 * Replaces a scene's table in a lesson's source, leaving the other lines as typed. Returns null if the source doesn't
 * parse.
 */
export function withTable(text: string, table: LogTable, scene = 0): string | null {
  const parsed = parseLesson(text);
  if (!parsed.ok) return null;
  const { tableLines, steps } = parsed.value.scenes[scene];
  const replaced = (line: string, i: number) => {
    if (tableLines.length === 0 && i + 1 === steps[0].line) return [printTable(table), line];
    if (!tableLines.includes(i + 1)) return line;
    const comments = splitOutsideQuotes(line, /(?=\/\/)/)
      .slice(1)
      .join('');
    return [i + 1 === tableLines[0] ? printTable(table) : '', comments].filter(Boolean);
  };
  return linesOf(text).flatMap(replaced).join('\n');
}
