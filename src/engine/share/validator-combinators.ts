/** Validates unknown values. An error is one sentence that starts with the name of the field. */
import { isRecord } from '../utils';

export type Validator = (value: unknown, name: string) => string | null;

/** The name that error messages use for the top-level value. */
export const ROOT_FIELD_NAME = 'the run';

export const isObject = isRecord;

const quotedNumberProblem = (value: unknown, name: string): string | null =>
  typeof value === 'string' && /^-?\d[\d.]{0,20}$/.test(value)
    ? `${name} must be a number, so remove the quotes around "${value}"`
    : null;

export const integerValidator =
  (low: number, high: number): Validator =>
  (value, name) => {
    if (!Number.isSafeInteger(value)) return quotedNumberProblem(value, name) ?? `${name} must be a whole number`;
    const number = value as number;
    return number >= low && number <= high ? null : `${name} must be between ${low} and ${high}`;
  };

export const booleanValidator: Validator = (value, name) =>
  typeof value === 'boolean' ? null : `${name} must be true or false`;

export const textValidator =
  (most: number): Validator =>
  (value, name) => {
    if (typeof value !== 'string') return `${name} must be a string, not ${quote(value)}`;
    return value.length <= most ? null : `${name} must have at most ${most} characters`;
  };

export const oneOfValidator =
  (values: readonly (string | number)[]): Validator =>
  (value, name) => {
    if (values.some((one) => one === value)) return null;
    const quoted = typeof values[0] === 'number' ? quotedNumberProblem(value, name) : null;
    return quoted ?? `${name} must be one of ${someOf(values)}, not ${quote(value)}`;
  };

/** Lists the first seven values for an error message, and counts the rest. */
function someOf(values: readonly (string | number)[]): string {
  const shown = values.slice(0, 7).join(', ');
  return values.length > 7 ? `${shown} and ${values.length - 7} more` : shown;
}

export const nullableValidator =
  (check: Validator): Validator =>
  (value, name) =>
    value === null ? null : check(value, name);

export const listValidator =
  (check: Validator, most: number, nameOf = (name: string, i: number) => `${name}[${i}]`): Validator =>
  (value, name) => {
    if (!Array.isArray(value)) return `${name} must be a list`;
    if (value.length > most) return `${name} must have at most ${most} items`;
    for (let i = 0; i < value.length; i++) {
      const problem = check(value[i], nameOf(name, i));
      if (problem !== null) return problem;
    }
    return null;
  };

/** A field that may be missing. */
export const optionalValidator = (check: Validator): Validator => Object.assign(check.bind(null), { isOptional: true });

/** An object with these fields and no others. */
export const objectValidator =
  (fields: Readonly<Record<string, Validator>>): Validator =>
  (value, name) => {
    if (!isObject(value)) return `${name} must be an object`;
    const unknown = Object.keys(value).find((key) => !Object.hasOwn(fields, key));
    if (unknown !== undefined) return `${fieldPath(name, quote(unknown))} is not known here`;
    for (const [key, check] of Object.entries(fields)) {
      if ('isOptional' in check && !Object.hasOwn(value, key)) continue;
      const problem = Object.hasOwn(value, key)
        ? check(value[key], fieldPath(name, key))
        : `${fieldPath(name, key)} is missing`;
      if (problem !== null) return problem;
    }
    return null;
  };

/** Adds an extra test to a validator. `test` returns an error message without the field's name, or null. */
export const refineValidator =
  <T>(check: Validator, test: (value: T) => string | null): Validator =>
  (value, name) => {
    const problem = check(value, name);
    if (problem !== null) return problem;
    const wrong = test(value as T);
    return wrong === null ? null : `${name} ${wrong}`;
  };

/** The name of a field: `timing.heartbeat`, or in a more readable form `action 3: server`. */
export function fieldPath(name: string, key: string): string {
  if (name === ROOT_FIELD_NAME) return key;
  return `${name}${/^(action|bookmark|step) \d+$/.test(name) ? ': ' : '.'}${key}`;
}

/** A short form of any value, for an error message. */
function quote(value: unknown): string {
  const json = JSON.stringify(value) ?? 'nothing';
  return json.length > 40 ? `${json.slice(0, 40)}…` : json;
}
