/** Lines of raft-trace/1 as plain JSON. Nothing in them is assumed to be valid. */

export type JsonLine = { readonly [key: string]: unknown };

export interface TraceViolation {
  /** The line number, counting from 1. */
  readonly line: number;
  readonly rule: TraceCheckerRuleId;
  readonly text: string;
}

export type TraceCheckerRuleId =
  | 'format'
  | 'election-safety'
  | 'leader-append-only'
  | 'log-matching'
  | 'leader-completeness'
  | 'state-machine-safety'
  | 'term'
  | 'one-vote'
  | 'vote'
  | 'quorum'
  | 'role'
  | 'log'
  | 'commit'
  | 'apply'
  | 'match-index'
  | 'timer'
  | 'durability'
  | 'restart'
  | 'reply'
  | 'send'
  | 'delivery'
  | 'cut'
  | 'prevote'
  | 'sticky'
  | 'transfer'
  | 'membership'
  | 'snapshot'
  | 'linearizability';

/** Reports a violation in the current line. */
export type ViolationReporter = (rule: TraceCheckerRuleId, text: string) => void;

export function isObject(value: unknown): value is JsonLine {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Reads an integer field. Returns -1 if it's invalid. */
export function intField(object: JsonLine, key: string): number {
  const value = object[key];
  return Number.isInteger(value) ? (value as number) : -1;
}

export function stringField(object: JsonLine, key: string): string {
  const value = object[key];
  return typeof value === 'string' ? value : '';
}

export function stringListField(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.map(String) : [];
}

/** Serializes a value so that equal objects give equal strings, whatever the order of their fields. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join()}]`;
  if (!isObject(value)) return JSON.stringify(value) ?? 'null';
  const fields = Object.keys(value).sort();
  return `{${fields.map((key) => `${JSON.stringify(key)}:${canonicalJson(value[key])}`).join()}}`;
}
