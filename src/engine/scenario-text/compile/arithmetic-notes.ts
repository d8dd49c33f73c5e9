/** Values are text. A command that looks like arithmetic keeps its meaning, and gets a note that says what it does. */
import type { Operation } from '../../cluster-model';
import { formatOperation } from '../../sim/operation-text';
import type { NumberedInstruction, ParsedScenario, ReadingNote } from '../scenario-types';

function noteOf(operation: Operation | null, line: number): ReadingNote[] {
  if (operation?.type !== 'append' && operation?.type !== 'put') return [];
  const { type, key, value } = operation;
  const note = { line, text: formatOperation(operation), hint: key };
  if (type === 'append') return /^-?\d+$/.test(value) ? [{ ...note, type: 'appendsText' }] : [];
  const operands = value.split(/ ?[-+*/] ?/);
  const isSum =
    operands.length > 1 && operands.includes(key) && operands.every((one) => one === key || /^\d+$/.test(one));
  return isSum ? [{ ...note, type: 'storesText' }] : [];
}

/** Only the first of each kind, since a text that means it has many. */
export function arithmeticNotesIn({ table, tableLines }: ParsedScenario, lines: readonly NumberedInstruction[]) {
  const lineOf = (row: number) => tableLines[tableLines.length === table.rows.length ? row : 0];
  const notes = [
    ...table.rows.flatMap(({ log }, row) => log.flatMap(({ command }) => noteOf(command, lineOf(row)))),
    ...lines.flatMap(({ line, instruction }) =>
      instruction.type === 'request' ? instruction.operations.flatMap((one) => noteOf(one, line)) : [],
    ),
  ];
  return notes.filter(({ type }, i) => notes.findIndex((other) => other.type === type) === i);
}
