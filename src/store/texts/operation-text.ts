/**
 * The text form of operations: x←8 sets, x+=8 appends, x++ adds one, x:1→2 compares and swaps, x? reads through the
 * log, and x? stale or another mode reads without it. A word alone sets x, as the first page and the first chapters do.
 * The commands of key-value stores work too: get x, put x 8.
 */
import type { Operation, ReadMode } from '../../engine/cluster-model';
import { RUN_LIMITS } from '../../engine/share/run-limits';

const PUT = /^([^\s←<=+?]+)\s*(?:←|<-|:?=)\s*(.+)$/u;
const APPEND = /^([^\s←<=+?]+)\s*\+=\s*(.+)$/u;
const INC = /^([^\s←<=+?:]+)\s*\+\+$/u;
const CAS = /^([^\s←<=+?:]+)\s*:\s*([^\s→]+)\s*(?:→|->)\s*(.+)$/u;
const GET = /^([^\s←<=+?]+)\s*[?？]\s*(\S*)$/u;
/** A single letter is a key whose value has not been typed yet. */
const WORD = /^(?![a-z]$)[\p{L}\p{N}]+(?:[ '’-][\p{L}\p{N}]+)*$/iu;

/** The names of read modes in Raft's dissertation and in Consul. */
const MODES: Readonly<Record<string, 'log' | ReadMode>> = {
  '': 'log',
  log: 'log',
  readindex: 'readIndex',
  consistent: 'readIndex',
  lease: 'lease',
  default: 'lease',
  租约读: 'lease',
  stale: 'stale',
  陈旧读: 'stale',
};

/** Commands in words: what must follow them, and the same in symbols. */
const VERBS: readonly (readonly [verb: RegExp, rest: RegExp, symbols: string])[] = [
  [/^(?:get|read|读取?)$/i, /^(\S+)\s*(\S*)$/, '$1? $2'],
  [/^(?:put|set|write|写入?|设置)$/i, /^([^\s←=]+)(?:\s*[←=]|\s)(.+)$/, '$1←$2'],
  [/^(?:append|追加)$/i, /^(\S+)\s(.+)$/, '$1+=$2'],
  [/^(?:incr?|increment)$/i, /^(\S+)$/, '$1++'],
  [/^cas$/i, /^(\S+)\s+(\S+)\s(.+)$/, '$1:$2→$3'],
];
/** Our store cannot do this, and it must not be taken for a value. */
const UNKNOWN_VERB = /^(?:del|delete|remove|decr?|decrement|删除)$/i;

/** Parses an operation, or returns null. */
export function parseOperation(text: string): Operation | null {
  const trimmed = text.trim();
  const inSymbols = parseSymbols(trimmed);
  if (inSymbols !== null) return inSymbols;
  const [first] = trimmed.split(/\s/);
  const rest = trimmed.slice(first.length).trim();
  const command = VERBS.find(([verb]) => verb.test(first));
  if (command !== undefined) {
    const [, pattern, symbols] = command;
    return pattern.test(rest) ? parseSymbols(rest.replace(pattern, symbols).trim()) : null;
  }
  const isValue = WORD.test(trimmed) && !UNKNOWN_VERB.test(first);
  return isValue ? withinLimits({ type: 'put', key: 'x', value: trimmed }) : null;
}

function parseSymbols(trimmed: string): Operation | null {
  const append = APPEND.exec(trimmed);
  if (append !== null) return withinLimits({ type: 'append', key: append[1], value: append[2].trim() });
  const inc = INC.exec(trimmed);
  if (inc !== null) return withinLimits({ type: 'inc', key: inc[1] });
  const cas = CAS.exec(trimmed);
  if (cas !== null) {
    const expected = cas[2] === '∅' ? null : cas[2];
    return withinLimits({ type: 'cas', key: cas[1], expected, value: cas[3].trim() });
  }
  const put = PUT.exec(trimmed);
  if (put !== null) return withinLimits({ type: 'put', key: put[1], value: put[2].trim() });
  const get = GET.exec(trimmed);
  const read = get === null ? undefined : MODES[get[2].toLowerCase()];
  if (get === null || read === undefined) return null;
  return withinLimits(read === 'log' ? { type: 'get', key: get[1] } : { type: 'read', key: get[1], mode: read });
}

/** Whether the operation returns a value. */
export const returnsValue = ({ type }: Operation): boolean => type === 'get' || type === 'read';

export function formatOperation(operation: Operation): string {
  switch (operation.type) {
    case 'put':
      return `${operation.key}←${operation.value}`;
    case 'append':
      return `${operation.key}+=${operation.value}`;
    case 'get':
      return `${operation.key}?`;
    case 'read':
      return `${operation.key}? ${operation.mode === 'readIndex' ? 'ReadIndex' : operation.mode}`;
    case 'text':
      return operation.text;
    case 'inc':
      return `${operation.key}++`;
    case 'cas':
      return `${operation.key}:${operation.expected ?? '∅'}→${operation.value}`;
  }
}

/** A sentence with its writes as they were typed: a word alone is written to x. */
export const withoutWordKey = (sentence: string): string => sentence.replace(/\bx←/g, '');

function withinLimits(operation: Operation): Operation | null {
  const value = 'value' in operation ? operation.value : '';
  const expected = 'expected' in operation ? (operation.expected ?? '') : '';
  return [operation.key, value, expected].every(({ length }) => length <= RUN_LIMITS.text) ? operation : null;
}
