/** An operation that is being entered in a form. */
import { type Operation, READ_MODES, type ReadMode } from '../../engine/cluster-model';
import { RUN_LIMITS } from '../../engine/share/run-limits';

export const OPERATION_KINDS = ['put', 'append', 'inc', 'cas', 'get'] as const;
type OperationKind = (typeof OPERATION_KINDS)[number];

/** Reads go through the log like a write, or use one of the faster modes. */
export const READ_MODE_CHOICES = ['log', ...READ_MODES] as const;
export type ReadModeChoice = 'log' | ReadMode;

export interface OperationDraft {
  readonly kind: OperationKind;
  readonly key: string;
  readonly value: string;
  /** The expected value of a compare-and-swap. An empty string means that the key must not exist. */
  readonly expected: string;
  readonly read: ReadModeChoice;
}

/** The operation, or null while a required field is empty or any field is too long. */
export function draftToOperation({ kind, key: text, value, expected, read }: OperationDraft): Operation | null {
  const key = text.trim();
  const isValid = key !== '' && [key, value, expected].every(({ length }) => length <= RUN_LIMITS.text);
  if (!isValid) return null;
  switch (kind) {
    case 'put':
    case 'append':
      return value === '' ? null : { type: kind, key, value };
    case 'inc':
      return { type: 'inc', key };
    case 'cas':
      return value === '' ? null : { type: 'cas', key, expected: expected === '' ? null : expected, value };
    case 'get':
      return read === 'log' ? { type: 'get', key } : { type: 'read', key, mode: read };
  }
}
