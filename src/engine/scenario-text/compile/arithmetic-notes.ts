/**
 * Warns about commands that look like arithmetic. Values are only text, so the note says what the command really does.
 */
import type { Operation } from '../../cluster-model';
import { formatOperation } from '../../sim/operation-text';
import type { NumberedInstruction, ParsedScenario, ReadingNote } from '../scenario-types';

function noteOf(operation: Operation | null, line: number, keys: readonly string[]): ReadingNote[] {
  if (operation?.type !== 'append' && operation?.type !== 'put') return [];
  const { type, key, value } = operation;
  const note = { line, text: formatOperation(operation), hint: key };
  const isNumber = (text: string) => /^-?\d+(?:\.\d+)?$/.test(text);
  if (type === 'append') return isNumber(value) || keys.includes(value) ? [{ ...note, type: 'appendsText' }] : [];
  const operands = value.split(/ ?[-+*/%×÷] ?/);
  // Hyphens and slashes also occur in words and dates, so they count only next to a key.
  const isSum =
    operands.length > 1 &&
    operands.every((one) => /^[\p{L}\d_.]+$/u.test(one)) &&
    (/[+*×÷]/.test(value) ||
      (operands.some((one) => keys.includes(one)) && operands.every((one) => keys.includes(one) || isNumber(one))));
  return isSum ? [{ ...note, type: 'storesText' }] : [];
}

/** Returns only the first note of each kind, because a scenario that does this on purpose would get many. */
export function arithmeticNotesIn({ table, tableLines }: ParsedScenario, lines: readonly NumberedInstruction[]) {
  const lineOf = (row: number) => tableLines[tableLines.length === table.rows.length ? row : 0];
  const commands = [
    ...table.rows.flatMap(({ log }, row) => log.map(({ command }) => ({ command, line: lineOf(row) }))),
    ...lines.flatMap(({ line, instruction }) =>
      instruction.type === 'request' ? instruction.operations.map((command) => ({ command, line })) : [],
    ),
  ];
  const keys = commands.flatMap(({ command }) => command?.key || []);
  const notes = commands.flatMap(({ command, line }) => noteOf(command, line, keys));
  return notes.filter(({ type }, i) => notes.findIndex((other) => other.type === type) === i);
}
