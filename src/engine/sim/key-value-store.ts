/** The replicated state machine: a key-value store that executes each client operation exactly once (§8, D§6.3). */
import type { ClientCommand, Entry, Operation } from '../cluster-model';

export interface KeyValueStore {
  values: Map<string, string>;
  sessions: Map<number, Session>;
  /** Whether the maps are shared with a copy, in which case they must be copied before the next change. */
  shared: boolean;
}

/** One client's session. */
interface Session {
  /** The client has finished or given up on all operations below this serial, so duplicates of those are ignored. */
  oldest: number;
  /** Answers that the client may still ask for, by serial. */
  readonly answers: Map<number, KeyValueAnswer>;
}

export function createKeyValueStore(): KeyValueStore {
  return { values: new Map(), sessions: new Map(), shared: false };
}

/**
 * Returns an independent copy in constant time. The two stores share their maps, and each copies them before its next
 * change.
 */
export function cloneKeyValueStore(store: KeyValueStore): KeyValueStore {
  store.shared = true;
  return { values: store.values, sessions: store.sessions, shared: true };
}

/** The current contents. Later changes do not affect them. */
export function keyValueContents(store: KeyValueStore): ReadonlyMap<string, string> {
  store.shared = true;
  return store.values;
}

/**
 * The state machine's answer. `value` is the key's resulting value, or null if it's missing. If `ok` is false, the
 * operation failed and changed nothing.
 */
export interface KeyValueAnswer {
  readonly value: string | null;
  readonly ok: boolean;
}

/** The answer to a command that isn't a client's, and to a duplicate that the client no longer waits for. */
export const EMPTY_KEY_VALUE_ANSWER: KeyValueAnswer = { value: null, ok: true };

/**
 * Applies an entry and returns the answer. A duplicate gets the first answer, or an empty one if the client has stopped
 * waiting for it.
 *
 * @param repeatsCommands whether to execute duplicates again, for when the deduplication rule is turned off
 */
export function applyEntryToKeyValueStore(store: KeyValueStore, entry: Entry, repeatsCommands = false): KeyValueAnswer {
  const { command } = entry;
  if (command.type !== 'client') return EMPTY_KEY_VALUE_ANSWER;
  copyOnWrite(store);
  if (repeatsCommands) return execute(store, command);
  const session = sessionOf(store, command);
  if (command.serial < session.oldest) return EMPTY_KEY_VALUE_ANSWER;
  const known = session.answers.get(command.serial);
  if (known !== undefined) return known;
  const answered = execute(store, command);
  session.answers.set(command.serial, answered);
  return answered;
}

function execute(store: KeyValueStore, { operation }: ClientCommand): KeyValueAnswer {
  const present = store.values.get(operation.key) ?? null;
  const answered = evaluateKeyValueOperation(operation, present);
  if (answered.value !== null && answered.value !== present) store.values.set(operation.key, answered.value);
  return answered;
}

/**
 * Executes an operation on its key's current value, which is null if the key is missing. A `cas` that finds a different
 * value fails and changes nothing, as does an `inc` of non-numeric text. The linearizability checker treats those as
 * reads.
 */
export function evaluateKeyValueOperation(operation: Operation, present: string | null): KeyValueAnswer {
  switch (operation.type) {
    case 'get':
    case 'read':
    case 'text':
      return { value: present, ok: true };
    case 'put':
      return { value: operation.value, ok: true };
    case 'append':
      return { value: (present ?? '') + operation.value, ok: true };
    case 'inc':
      if (present !== null && !NUMBER.test(present)) return { value: present, ok: false };
      return { value: String(Number(present ?? 0) + 1), ok: true };
    case 'cas':
      return present === operation.expected ? { value: operation.value, ok: true } : { value: present, ok: false };
  }
}

/** A number as `inc` writes it, with at most 15 digits. */
const NUMBER = /^(?:0|[1-9]\d{0,14})$/;

/** The client's session, without the answers that the client no longer needs. */
function sessionOf(store: KeyValueStore, command: ClientCommand): Session {
  let session = store.sessions.get(command.client);
  if (session === undefined) {
    session = { oldest: 0, answers: new Map() };
    store.sessions.set(command.client, session);
  }
  if (command.oldest > session.oldest) {
    for (let serial = session.oldest; serial < command.oldest; serial++) session.answers.delete(serial);
    session.oldest = command.oldest;
  }
  return session;
}

function copyOnWrite(store: KeyValueStore): void {
  if (!store.shared) return;
  store.values = new Map(store.values);
  const copy = ({ oldest, answers }: Session): Session => ({ oldest, answers: new Map(answers) });
  store.sessions = new Map([...store.sessions].map(([client, session]) => [client, copy(session)]));
  store.shared = false;
}
