import { MAX_JSON_DEPTH } from '../../engine/utils';
/** Describes an error in a file by its line, its field, and the expected and actual values. */

export interface RecordingParseError {
  /** The line number, starting at 1. It's 0 if the file is too large. */
  readonly line: number;
  /** The field's path, such as state.currentTerm, or null for the whole line. */
  readonly field: string | null;
  readonly expected: ExpectedFieldValue;
  /** The actual value, shortened; empty if it is missing. */
  readonly found: string;
}

export type ExpectedFieldValue =
  | { readonly type: 'integer'; readonly low: number; readonly high: number }
  | { readonly type: 'number' | 'text' | 'boolean' | 'list' | 'object' | 'json' | 'shallow' }
  | { readonly type: 'oneOf'; readonly values: readonly string[] }
  /** The name of a server that the header lists or that an earlier line added. */
  | { readonly type: 'node'; readonly values: readonly string[] }
  /** The first line must be the header. */
  | { readonly type: 'header' }
  | { readonly type: 'version' }
  /** Between `low` and `high` names, without duplicates. */
  | { readonly type: 'names'; readonly low: number; readonly high: number }
  /** As many items as another field has. */
  | { readonly type: 'asMany'; readonly as: string; readonly count: number }
  /** An index from just after the snapshot's last entry to just after the end of the log. */
  | { readonly type: 'within'; readonly low: number; readonly high: number }
  /** A time at most this many days after the first line. */
  | { readonly type: 'days'; readonly days: number }
  /** An ID that no other message has. */
  | { readonly type: 'newId' }
  /** The name of the server that sent or received the message. */
  | { readonly type: 'own'; readonly node: string }
  | { readonly type: 'shorter'; readonly most: number }
  | { readonly type: 'smaller'; readonly megabytes: number }
  | { readonly type: 'something' };

const MAX_LISTED_VALUES = 12;

export function abbreviateValue(value: unknown): string {
  const text = JSON.stringify(value) ?? '';
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

/** The error in one English sentence, for terminals and tests. */
export function formatRecordingParseError({ line, field, expected, found }: RecordingParseError): string {
  const where = [line > 0 ? `line ${line}` : 'the file', ...(field === null ? [] : [`field ${field}`])].join(', ');
  if (expected.type === 'smaller') return `recordings can have at most ${expected.megabytes} MB`;
  return `${where}: expected ${expectedText(expected)}, found ${found === '' ? 'nothing' : found}`;
}

function expectedText(expected: Exclude<ExpectedFieldValue, { type: 'smaller' }>): string {
  switch (expected.type) {
    case 'integer':
      return `a whole number from ${expected.low} to ${expected.high}`;
    case 'oneOf':
      return `one of ${expected.values.slice(0, MAX_LISTED_VALUES).join(', ')}`;
    case 'node':
      return `one of the nodes ${expected.values.slice(0, MAX_LISTED_VALUES).join(', ')}`;
    case 'header':
      return 'the header {"v":"raft-trace/1","kind":"header",…}';
    case 'version':
      return '"raft-trace/1"';
    case 'names':
      return `${expected.low} to ${expected.high} names, each once`;
    case 'asMany':
      return `as many items as ${expected.as} has, ${expected.count}`;
    case 'within':
      return `an index from ${expected.low} to ${expected.high}`;
    case 'days':
      return `a time at most ${expected.days} days after the first line`;
    case 'newId':
      return 'an id that no other message has';
    case 'own':
      return `the node of the line, ${expected.node}`;
    case 'shorter':
      return `at most ${expected.most} characters`;
    case 'shallow':
      return `JSON that is nested at most ${MAX_JSON_DEPTH} levels deep`;
    case 'json':
      return 'one JSON object';
    case 'something':
      return 'a recording of at least one event';
    case 'number':
      return 'a number';
    case 'list':
      return 'a list';
    case 'text':
      return 'a string';
    case 'boolean':
      return 'true or false';
    case 'object':
      return 'an object';
  }
}
