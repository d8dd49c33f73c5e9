/**
 * Compiles user code. Endless loops and excessive allocations are stopped, and the clock and random numbers are
 * deterministic.
 */
import { parser } from '@lezer/javascript';
import { seededRandom } from '../../engine/utils';
import { UserCodeException } from './errors';

/** The resource limits for one call. Even on a phone, the page must survive a list that grows in a loop. */
const CALL_LIMITS = {
  /** Real milliseconds. */
  time: 1000,
  /** Total number of loop iterations and function calls. */
  turns: 1_000_000,
  /** The total characters and elements in the strings and arrays that the call allocates. */
  room: 3_000_000,
};

/** The offset of the first syntax error in the source, or null if there's none. */
export function syntaxErrorOffset(source: string): number | null {
  let at: number | null = null;
  parser.parse(source).iterate({
    enter: ({ type, from }) => {
      if (type.isError) at ??= from;
      return at === null;
    },
  });
  return at;
}

const lineAtOffset = (source: string, at: number): number => source.slice(0, at).split('\n').length;

const LOOPS = new Set(['ForStatement', 'WhileStatement', 'DoStatement']);
/** Nodes whose result is size-checked. Object literals count, because Array.from({ length: 1e9 }) cannot be stopped. */
const ALLOCATING_NODES = new Set([
  'CallExpression',
  'NewExpression',
  'BinaryExpression',
  'TemplateString',
  'ArrayExpression',
  'ObjectExpression',
]);

/**
 * Whether a node is a tagged template's string or a part of an optional chain. Wrapping either in a guard would change
 * its meaning.
 */
const cannotBeWrapped = ({ parent, from, to }: SyntaxNode, source: string): boolean =>
  parent?.name === 'TaggedTemplateExpression' ||
  (['MemberExpression', 'CallExpression'].includes(parent?.name ?? '') && source.slice(from, to).includes('?.'));

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** The guard code to insert before and after a syntax node. */
function guardsOf(node: SyntaxNode, source: string): readonly [before: string, after: string] {
  const { name, parent, prevSibling } = node;
  const line = () => lineAtOffset(source, node.from);
  const before = prevSibling?.name;
  if (parent !== null && LOOPS.has(parent.name)) {
    const body = parent.name === 'DoStatement' ? parent.firstChild?.nextSibling : parent.lastChild;
    if (body?.from === node.from) return [`{$turn(${lineAtOffset(source, parent.from)});`, '}'];
  }
  if (before === 'Arrow' && name !== 'Block') return [`$made(($turn(${line()}),`, `),${line()})`];
  if (name === '{' && ['ParamList', 'Arrow'].includes(parent?.prevSibling?.name ?? ''))
    return ['', `$turn(${line()});`];
  const isMade = ALLOCATING_NODES.has(name) ? !cannotBeWrapped(node, source) : node.getChild('UpdateOp') !== null;
  const isSpread = before === 'Spread' && parent?.name === 'ArgList';
  return isMade || isSpread ? ['$made(', `,${line()})`] : ['', ''];
}

/** The source with guards at its loops, functions, and allocations. Line numbers don't change. */
function insertGuards(source: string): string {
  let text = '';
  let done = 0;
  const insert = (at: number, part: string) => {
    text += source.slice(done, at) + part;
    done = at;
  };
  const ends: string[] = [];
  parser.parse(source).iterate({
    enter: ({ node, from }) => {
      const [before, after] = guardsOf(node, source);
      insert(from, before);
      ends.push(after);
    },
    leave: ({ to }) => insert(to, ends.pop() ?? ''),
  });
  return text + source.slice(done);
}

/** The context of a call. It alone determines `Date` and `Math.random`, so that runs are reproducible. */
export interface UserCodeCallContext {
  readonly seed: number;
  /** The time on the caller's clock, in milliseconds. */
  readonly now: number;
}

/** Deterministic replacements for the browser's clock and random numbers. */
function deterministicGlobals(call: () => UserCodeCallContext) {
  let last: UserCodeCallContext | null = null;
  let draws = 0;
  const now = () => call().now;
  const random = () => {
    const { seed, now: time } = call();
    if (last !== call()) draws = 0;
    last = call();
    return seededRandom(seed, RANDOM_STREAM + Math.floor(time * 1000), draws++) / 2 ** 32;
  };
  class VirtualDate extends Date {
    constructor(...parts: []) {
      super(...(parts.length > 0 ? parts : ([now()] as unknown as [])));
    }
    static override now = now;
  }
  return { Math: Object.create(Math, { random: { value: random } }), Date: VirtualDate, performance: { now } };
}

const RANDOM_STREAM = 79;

/** The minimum real time between two of the worker's pings to its watchdog. */
const LIVENESS_INTERVAL_MS = 200;
// Start at -Infinity so that the first call reports immediately, even though a new worker's clock starts at 0.
let lastHeartbeat = Number.NEGATIVE_INFINITY;
let heartbeat = () => {};

/**
 * Makes the worker report that calls are still returning. It needs a watchdog because guards can't stop native code,
 * such as a slow regular expression.
 */
export const sendWatchdogPingsDuringCalls = (tell: () => void): void => {
  heartbeat = tell;
};

/**
 * A value's length, or 0. It tests with `in` first, because `inspectUserFunctionCall` would report reading a missing
 * `length` as the user's mistake.
 */
const lengthOf = (value: unknown): unknown =>
  typeof value === 'string' || (typeof value === 'object' && value !== null && 'length' in value) ? value.length : 0;

/** The result of evaluating user code. */
export interface LoadedUserCode {
  /** The requested definitions by name. Any that the source doesn't define are undefined. */
  readonly found: Readonly<Record<string, unknown>>;
  /** Runs `work`, which calls user code, under the limits. Throws a `UserCodeException` if that code throws. */
  run<T>(call: UserCodeCallContext, work: () => T): T;
  /** The generator behind the user code's `Math.random`. */
  random(): number;
}

/**
 * Evaluates the source and returns these names from it.
 *
 * @param tools additional globals for the code
 */
export function evaluateUserCode(
  source: string,
  names: readonly string[],
  tools: Readonly<Record<string, unknown>> = {},
): LoadedUserCode {
  const wrong = syntaxErrorOffset(source);
  if (wrong !== null) throw new UserCodeException({ type: 'syntax', line: lineAtOffset(source, wrong), detail: '' });
  let begun = 0;
  let turns = 0;
  let room = 0;
  const $turn = (line: number) => {
    turns++;
    if (turns > CALL_LIMITS.turns || (turns % 1024 === 0 && performance.now() - begun > CALL_LIMITS.time)) {
      throw new UserCodeException({ type: 'endless', line, detail: '' });
    }
  };
  const $made = <T>(value: T, line: number): T => {
    const size = lengthOf(value);
    if (typeof size === 'number' && size > 0) room += size;
    if (room > CALL_LIMITS.room) throw new UserCodeException({ type: 'memory', line, detail: '' });
    return value;
  };
  let current: UserCodeCallContext = { seed: 0, now: 0 };
  const run = <T>(call: UserCodeCallContext, work: () => T): T => {
    current = call;
    begun = performance.now();
    if (begun - lastHeartbeat > LIVENESS_INTERVAL_MS) {
      lastHeartbeat = begun;
      heartbeat();
    }
    turns = 0;
    room = 0;
    return attempt(work);
  };
  const world = { ...tools, ...deterministicGlobals(() => current), $turn, $made };
  const found = run(current, () => {
    const parts = names.map((name) => `${name}: typeof ${name} === 'undefined' ? undefined : ${name}`);
    // A nested function lets the source shadow the names of the tools.
    const body = `"use strict";return (() => {${insertGuards(source)}\n;return {${parts}};})();`;
    return new Function(...Object.keys(world), body)(...Object.values(world)) as Record<string, unknown>;
  });
  return { found, run, random: world.Math.random };
}

/** Compiles the named function. Each call takes a `UserCodeCallContext`, and throws a `UserCodeException` if the code throws. */
export function compileUserFunction(
  source: string,
  name: string,
  tools: Readonly<Record<string, unknown>> = {},
): (call: UserCodeCallContext, ...values: unknown[]) => unknown {
  const { found, run } = evaluateUserCode(source, [name], tools);
  const written = found[name];
  if (typeof written !== 'function') throw new UserCodeException({ type: 'missing', line: null, detail: name });
  return (call, ...values) => run(call, () => written(...values));
}

function attempt<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof UserCodeException) throw error;
    const detail = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
    throw new UserCodeException({ type: 'thrown', line: errorLineOf(error), detail });
  }
}

/**
 * The line in the user's source that threw an error. `new Function` adds two header lines, which stack traces count.
 */
export function errorLineOf(error: unknown): number | null {
  const place = /(?:<anonymous>|Function):(\d+):\d+/.exec(error instanceof Error ? (error.stack ?? '') : '');
  return place === null ? null : Math.max(1, Number(place[1]) - 2);
}
