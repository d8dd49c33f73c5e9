/** What an answer proves about a key's value before and after the operation. */
import type { Operation } from '../cluster-model';

/** The value of a key, or null if it was never written. */
export type RegisterValue = string | null;

/** A wildcard that matches every value. */
export const ANY_REGISTER_VALUE = Symbol('any value');

export type RegisterValueOrAny = RegisterValue | typeof ANY_REGISTER_VALUE;

/** What an answered operation proves. */
export interface ValueConstraint {
  /** The possible values before the operation. Empty if the answer is impossible. */
  readonly found: readonly RegisterValueOrAny[];
  /** The value after the operation. */
  readonly left: RegisterValue;
}

/** @param answer the value that was read, or the value after a write */
export function valueConstraintOf(operation: Operation, answer: RegisterValue): ValueConstraint {
  switch (operation.type) {
    case 'get':
    case 'read':
    case 'text':
      return { found: [answer], left: answer };
    case 'put':
      return { found: [ANY_REGISTER_VALUE], left: operation.value };
    case 'append':
    case 'inc':
    case 'cas':
      return { found: possibleValuesBeforeOperation(operation, answer), left: answer };
  }
}

/** The values from which the operation produces `value`; empty if it never does. */
export function possibleValuesBeforeOperation(
  operation: Operation,
  value: RegisterValue,
): readonly RegisterValueOrAny[] {
  switch (operation.type) {
    case 'get':
    case 'read':
    case 'text':
      return [];
    case 'inc':
      return NUMBER.test(value ?? '') ? (value === '1' ? ['0', null] : [String(Number(value) - 1)]) : [];
    case 'cas':
      return value === operation.value ? [operation.expected] : [];
    case 'put':
      return value === operation.value ? [ANY_REGISTER_VALUE] : [];
    case 'append': {
      if (value === null || !value.endsWith(operation.value)) return [];
      const start = value.slice(0, value.length - operation.value.length);
      return start === '' ? [start, null] : [start];
    }
  }
}

/** Whether the operation is anything other than a read. A read is irrelevant unless it gets an answer. */
export function isWriteOperation(operation: Operation): boolean {
  return operation.type !== 'get' && operation.type !== 'read';
}

/** A key that's the same for operations with the same effect. */
export function operationEffectKey(operation: Operation): string {
  const { key: _, ...effect } = operation;
  return JSON.stringify(effect);
}

/** Matches the possible results of `inc`, which are positive integers. */
const NUMBER = /^[1-9]\d{0,15}$/;
