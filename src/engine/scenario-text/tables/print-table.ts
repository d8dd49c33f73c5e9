/** Prints a table in scenario syntax. */

import type { AnyRun } from '../../sim';
import { withOlderServerLists } from '../parse/older-server-lists';
import { linesOf, parseLesson } from '../parse/parse-lesson';
import type { LogTable, ParsedScenario, TableRow } from '../scenario-types';
import { type Spelling, spellingOf } from '../syntax/line-spelling';
import { printCommand, splitOutsideQuotes } from '../syntax/words';
import { withOlderTerms } from './assumed-terms';

export function printTable({ firstIndex, rows }: LogTable, spelling = spellingOf('en')): string {
  const names = rows.map(({ name }) => name);
  const lines = rows.map((row) => printRow(row, names, spelling));
  const isEmpty = lines.every((line, i) => line === `S${i + 1}:`);
  const first = firstIndex > 1 ? [spelling.firstEntry(firstIndex)] : [];
  const count = isEmpty || rows.length < 3 ? [spelling.count(rows.length)] : [];
  return [...first, ...count, ...(isEmpty ? [] : lines)].join('\n');
}

function printRow(
  { name, log, committed, leader, candidate, term, votedFor, down }: TableRow,
  names: readonly string[],
  { row }: Spelling,
): string {
  const cells = log.map(({ term, command }) => (command === null ? `${term}` : `${term}:${printCommand(command)}`));
  if (committed > 0) cells.splice(committed, 0, '|');
  return row.join(name, [
    cells.join(' '),
    leader && row.leader,
    candidate === true && row.candidate,
    term !== undefined && row.term(term),
    votedFor !== undefined && row.vote(votedFor === null ? null : names[votedFor - 1]),
    down && row.down,
  ]);
}

/**
 * Replaces a scene's table in a lesson's source, leaving the other lines as typed. Returns null if the source doesn't
 * parse.
 */
export function withTable(text: string, table: LogTable, scene = 0): string | null {
  const parsed = parseLesson(text);
  return parsed.ok ? withTableOfScene(text, table, parsed.value.scenes[scene]) : null;
}

/** Like `withTable`, for a text whose lines are still where they were when `scene` was parsed. */
export function withTableOfScene(text: string, table: LogTable, { tableLines, steps }: ParsedScenario): string {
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

/** A run's text, with any names and terms spelled out that the newest compiler would read differently from the run's own. */
export function upgradedTextOf({ text: typed, compiler = 0 }: AnyRun): string | undefined {
  if (typed === undefined || compiler >= 11) return typed;
  const text = withOlderServerLists(typed);
  if (compiler >= 9) return text;
  const parsed = parseLesson(text);
  return (parsed.ok ? parsed.value.scenes : []).reduce((upgraded, { table, options }, i) => {
    const older = withOlderTerms(table, options.off.length > 0);
    return older === table ? upgraded : (withTable(upgraded, older, i) ?? upgraded);
  }, text);
}
