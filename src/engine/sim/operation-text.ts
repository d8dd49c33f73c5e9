/**
 * The text form of operations. `x←8` sets a key, `x+=8` appends, `x++` increments, and `x:1→2` is a compare-and-swap.
 * `x?` reads through the log, and adding a mode, as in `x? stale`, bypasses it. Commands like `get x` and `put x 8`
 * work too.
 */
import type { Operation, ReadMode } from '../cluster-model';

/** The key of a put can't end in an operator. Otherwise `x-=1` would set the key `x-`. */
const PUT = /^([^\s←<=]*[^\s←<=+*/!>:-])\s*(?:←|<-|:?=)\s*(.+)$/u;
const APPEND = /^([^\s←<=+?]+)\s*\+=\s*(.+)$/u;
const INC = /^([^\s←<=+?:]+)\s*\+\+$/u;
const CAS = /^([^\s←<=+?:]+)\s*:\s*([^\s→]+)\s*(?:→|->)\s*(.+)$/u;
const GET = /^([^\s←<=+?]+)\s*[?？]\s*(\S*)$/u;

/** The words that select a read mode. `consistent` and `default` are Consul's names. */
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

/** Commands like `put x 8`: the verb, its arguments, and the equivalent in symbols. */
const VERBS: readonly (readonly [verb: RegExp, rest: RegExp, symbols: string])[] = [
  [/^(?:get|read|读取?)$/i, /^(\S+)\s*(\S*)$/, '$1? $2'],
  [/^(?:put|set|write|写入?|设置)$/i, /^([^\s←=]+)(?:\s*[←=]|\s)(.+)$/, '$1←$2'],
  [/^(?:append|追加)$/i, /^(\S+)\s(.+)$/, '$1+=$2'],
  [/^(?:incr?|increment)$/i, /^(\S+)$/, '$1++'],
  [/^cas$/i, /^(\S+)\s+(\S+)\s(.+)$/, '$1:$2→$3'],
];

/** Whether the text begins with a verb such as `get` or `put`, even if the rest is malformed. */
export const beginsWithCommandVerb = (text: string): boolean => VERBS.some(([verb]) => verb.test(text.split(/\s/)[0]));

/** Parses an operation from the client's input field or a scenario. Returns null if the text isn't one. */
export function readOperation(text: string): Operation | null {
  const [first] = text.split(/\s/);
  const rest = text.slice(first.length).trim();
  const [, pattern, symbols = ''] = VERBS.find(([verb]) => verb.test(first)) ?? [];
  return parseSymbols(text) ?? (pattern?.test(rest) ? parseSymbols(rest.replace(pattern, symbols).trim()) : null);
}

function parseSymbols(trimmed: string): Operation | null {
  const append = APPEND.exec(trimmed);
  if (append !== null) return { type: 'append', key: append[1], value: append[2].trim() };
  const inc = INC.exec(trimmed);
  if (inc !== null) return { type: 'inc', key: inc[1] };
  const cas = CAS.exec(trimmed);
  if (cas !== null) {
    const expected = cas[2] === '∅' ? null : cas[2];
    return { type: 'cas', key: cas[1], expected, value: cas[3].trim() };
  }
  const put = PUT.exec(trimmed);
  if (put !== null) return { type: 'put', key: put[1], value: put[2].trim() };
  const get = GET.exec(trimmed);
  if (get === null || !Object.hasOwn(MODES, get[2].toLowerCase())) return null;
  const read = MODES[get[2].toLowerCase()];
  return read === 'log' ? { type: 'get', key: get[1] } : { type: 'read', key: get[1], mode: read };
}

export const isReadOperation = ({ type }: Operation): boolean => type === 'get' || type === 'read';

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
