/**
 * Repeats one call of a user's function, and records what it reads and prints. This is a separate step so that fuzzing
 * stays fast.
 */
import { closestSpelling } from '../../engine/spelling-suggestions';
import type { UnknownFieldAccess, UserFunctionCallReport } from './call-report';
import { compileUserFunction, errorLineOf } from './compile';
import { createUserConsole, formatConsoleValue } from './console';
import { UserCodeException } from './errors';
import { USER_FUNCTION_EXERCISES } from './exercises';
import type { UserFunctionArguments } from './function-arguments';
import type { UserFunctionSource } from './user-functions';

/** A call as it happened in a run. */
export interface RecordedUserFunctionCall extends Pick<UserFunctionCallReport, 'returned' | 'returnedByRaft'> {
  readonly given: UserFunctionArguments;
}

const MAX_PRINTED_LINES = 20;

/** @param others more calls, which may reach other lines */
export function inspectUserFunctionCall(
  written: UserFunctionSource,
  call: RecordedUserFunctionCall,
  others: Iterable<RecordedUserFunctionCall> = [],
): UserFunctionCallReport {
  const report = reportOn(written, call);
  const all = [report, ...[...others].map((other) => reportOn(written, other))].flatMap((one) => one.unknownFields);
  return {
    ...report,
    unknownFields: [...new Map(all.map((field) => [`${field.owner}.${field.name}`, field])).values()],
  };
}

function reportOn(
  written: UserFunctionSource,
  { given, returned, returnedByRaft }: RecordedUserFunctionCall,
): UserFunctionCallReport {
  const fields = fieldsOf(given);
  const read = new Set<string>();
  const unknownFields = new Map<string, UnknownFieldAccess>();
  const printed: string[] = [];
  const onRead: OnRead = (owner, name, exists) => {
    const path = `${owner}.${name}`;
    if (exists) read.add(path);
    else if (!unknownFields.has(path))
      unknownFields.set(path, {
        owner,
        name,
        line: errorLineOf(new Error()),
        nearest: nearestField(owner, name, fields),
      });
  };
  const watchedGiven = {
    ...given,
    me: withReadTracking(given.me, 'me', onRead),
    request: withReadTracking(given.request, 'request', onRead),
  };
  const result = watchingNumbers(onRead, () => repeat(written, watchedGiven, (line) => printed.push(line)));
  const listed = USER_FUNCTION_EXERCISES.find(({ id }) => id === written.id)?.given ?? [];
  return {
    server: given.me.id,
    given: [...fields]
      .filter(([name]) => listed.includes(name) || read.has(name))
      .map(([name, value]) => ({
        name,
        value: name === 'me.log' ? formatLog(given.me.log) : formatConsoleValue(value),
        isRead: read.has(name),
      })),
    returned,
    returnedByRaft,
    printed: printed.slice(0, MAX_PRINTED_LINES),
    unknownFields: [...unknownFields.values()],
    readsUnknownField: unknownFields.size > 0,
    countsSlotZero:
      given.me.matchIndex.length > 0 &&
      returned !== returnedByRaft &&
      result !== repeat(written, withFullSlotZero(given)),
  };
}

/** Calls the function again, and returns its result as text, or null if it fails. */
function repeat(
  { id, source }: UserFunctionSource,
  { me, request, now, seed }: UserFunctionArguments,
  print?: (line: string) => void,
): string | null {
  try {
    return formatConsoleValue(
      compileUserFunction(source, id, { console: createUserConsole(print) })({ seed, now }, me, request),
    );
  } catch (error) {
    if (error instanceof UserCodeException) return null;
    throw error;
  }
}

function withFullSlotZero(given: UserFunctionArguments): UserFunctionArguments {
  const { me, ...rest } = copyOf(given);
  return { ...rest, me: { ...me, matchIndex: [me.lastLogIndex, ...me.matchIndex.slice(1)] } };
}

/** Arguments are copied, because the function may mutate them, for example by sorting. */
const copyOf = <T>(value: T): T => JSON.parse(JSON.stringify(value));

const fieldsOf = ({ me, request = {} }: UserFunctionArguments): ReadonlyMap<string, unknown> =>
  new Map([
    ...Object.entries(me).map(([name, value]) => [`me.${name}`, value] as const),
    ...Object.entries(request).map(([name, value]) => [`request.${name}`, value] as const),
  ]);

type OnRead = (owner: string | null, name: string, exists: boolean) => void;

/**
 * Whether a key could be a field's name. An index past the end of a list isn't a mistake, and `JSON.stringify` asks
 * every object for `toJSON`.
 */
const isFieldName = (key: string | symbol): key is string =>
  typeof key === 'string' && /^[a-z_]/i.test(key) && !['toJSON', 'undefined', 'NaN', 'null'].includes(key);

/** A copy that reports each field that is read, at any depth. */
function withReadTracking<T>(value: T, path: string, onRead: OnRead): T {
  if (typeof value !== 'object' || value === null) return value;
  const copy = Array.isArray(value)
    ? value.map((part) => withReadTracking(part, `${path}[…]`, onRead))
    : Object.fromEntries(
        Object.entries(value).map(([name, part]) => [name, withReadTracking(part, `${path}.${name}`, onRead)]),
      );
  return new Proxy(copy, {
    get(target, key, receiver) {
      if (isFieldName(key)) onRead(path, key, key in target);
      return Reflect.get(target, key, receiver);
    },
  }) as T;
}

/**
 * Reports reads of missing fields on numbers, as in `me.log[1].term`. A number can't have a proxy, so this temporarily
 * puts one in its prototype chain.
 */
function watchingNumbers<T>(onRead: OnRead, work: () => T): T {
  const watcher = new Proxy(Object.prototype, {
    get(target, key, receiver) {
      if (isFieldName(key) && !(key in target)) onRead(null, key, false);
      return Reflect.get(target, key, receiver);
    },
  });
  Object.setPrototypeOf(Number.prototype, watcher);
  try {
    return work();
  } finally {
    Object.setPrototypeOf(Number.prototype, Object.prototype);
  }
}

/** Figure 2 names a request's sender by its role, so readers may use these names for `request.from`. */
const PAPER_NAMES: Readonly<Record<string, string>> = { candidateid: 'request.from', leaderid: 'request.from' };

/**
 * The field that was probably meant, matched by the paper's name, by spelling, or by part of the name. The owner's
 * fields are tried first.
 */
function nearestField(owner: string | null, name: string, fields: ReadonlyMap<string, unknown>): string | null {
  if (owner !== 'me' && owner !== 'request') return null;
  const word = name.toLowerCase();
  if (Object.hasOwn(PAPER_NAMES, word) && fields.has(PAPER_NAMES[word])) return PAPER_NAMES[word];
  const bare = (path: string) => path.slice(path.indexOf('.') + 1).toLowerCase();
  const all = [...fields.keys()];
  for (const paths of [all.filter((path) => path.startsWith(`${owner}.`)), all]) {
    const words = paths.map(bare);
    const near = closestSpelling(word, words) ?? words.find((other) => other.endsWith(word) || word.endsWith(other));
    if (near !== undefined) return paths[words.indexOf(near)];
  }
  return null;
}

/** A `me.log` array longer than this is shown as ranges of terms, as in `[1…24] = 1, [25] = 2`. */
const LISTED_ENTRIES = 12;

function formatLog(terms: readonly number[]): string {
  if (terms.length <= LISTED_ENTRIES) return formatConsoleValue(terms);
  const starts = terms.flatMap((term, index) => (index > 0 && term !== terms[index - 1] ? [index] : []));
  return starts
    .map((first, i) => {
      const last = (starts[i + 1] ?? terms.length) - 1;
      return `[${first === last ? first : `${first}…${last}`}] = ${terms[first]}`;
    })
    .join(', ');
}
