/**
 * Stores recorded logs as chains of entries. Logs with the same prefix share its entry objects, as they do in a
 * simulated cluster.
 */
import {
  appendToLog,
  type Command,
  EMPTY_LOG,
  type Entry,
  entryAt,
  type Log,
  type LogIndex,
  type Term,
  truncateFrom,
} from '../../engine/cluster-model';
import type { RecordedCommandParser } from './command-parser';
import { UNKNOWN_COMMAND } from './command-parser';
import type { JsonFieldReader } from './json-field-reader';

interface Parts {
  readonly reader: JsonFieldReader;
  readonly commands: RecordedCommandParser;
}

export class RecordedLogPool {
  private readonly parts: Parts;
  /** The first known successor of each entry. Where logs diverge, the other successors are in `others`. */
  private readonly next = new Map<Entry, Entry>();
  private readonly others = new Map<Entry, Entry[]>();
  private readonly roots = new Map<string, Entry>();
  /** How many times a line has listed a log entry without its command. */
  unnamed = 0;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** Appends an entry, reusing an equal one if it exists. If `command` is unknown, only the terms have to match. */
  append(log: Log, term: Term, command: Command): Log {
    const known = this.followers(log).find(
      (entry) => entry.term === term && (entry.command === command || command === UNKNOWN_COMMAND),
    );
    if (known !== undefined) return known;
    const entry = appendToLog(log, term, command);
    if (this.next.has(log)) this.others.set(log, [...(this.others.get(log) ?? []), entry]);
    else this.next.set(log, entry);
    return entry;
  }

  private followers(log: Log): Entry[] {
    const first = this.next.get(log);
    return first === undefined ? [] : [first, ...(this.others.get(log) ?? [])];
  }

  /** Applies a log delta: keeps the log up to `from` - 1, then appends entries with the given terms and commands. */
  delta(log: Log, base: LogIndex, value: unknown, field: string): Log {
    const { reader } = this.parts;
    const delta = reader.object(value, field);
    const low = base + 1;
    const high = log.index + 1;
    const from = reader.integer(delta.from, `${field}.from`, 1);
    if (from < low || from > high) {
      reader.refuse(`${field}.from`, { type: 'within', low, high }, delta.from);
      return log;
    }
    return this.extend(truncateFrom(log, from), delta.terms, delta.cmds, [`${field}.terms`, `${field}.cmds`]);
  }

  /** Appends entries with the given terms, and with their commands if the line has any. */
  extend(log: Log, terms: unknown, cmds: unknown, [termsField, cmdsField]: readonly [string, string]): Log {
    const { reader, commands } = this.parts;
    const all = reader.list(terms, termsField);
    const named = cmds === undefined ? null : reader.list(cmds, cmdsField);
    if (named !== null && named.length !== all.length) {
      reader.refuse(cmdsField, { type: 'asMany', as: termsField, count: all.length }, named.length);
    }
    if (named === null) this.unnamed += all.length;
    let end = log;
    for (let i = 0; i < all.length && reader.problem === null; i++) {
      const term = reader.integer(all[i], `${termsField}[${i}]`);
      const command = named === null ? UNKNOWN_COMMAND : commands.command(named[i], `${cmdsField}[${i}]`);
      end = this.append(end, term, command);
    }
    return end;
  }

  /** Finds the entry with this index and term in any of the logs. If none has it, creates one with no predecessor. */
  entry(index: LogIndex, term: Term, logs: readonly Log[]): Entry {
    if (index === 0) return EMPTY_LOG;
    for (const log of logs) {
      const found = entryAt(log, index);
      if (found !== null && found.term === term && found.index === index) return found;
    }
    const name = `${index} ${term}`;
    const root = this.roots.get(name) ?? { index, term, command: UNKNOWN_COMMAND, previous: null, jump: null };
    this.roots.set(name, root);
    return root;
  }
}
