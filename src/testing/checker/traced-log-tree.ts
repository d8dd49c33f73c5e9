/** Logs as paths in one tree. Equal logs are the same node, so comparing logs is comparing nodes. */

import { canonicalJson, isObject, type JsonLine } from './trace-line-fields';
import { type TracedConfig, tracedConfigInCommand } from './traced-config';

export interface TracedLog {
  readonly index: number;
  readonly term: number;
  /**
   * Canonical JSON of the last entry's command. It's `'null'` for the root and for an entry known only from a snapshot.
   */
  readonly cmd: string;
  /** The previous entry, or the root if a snapshot hides that entry. Null for the root itself. */
  readonly parent: TracedLog | null;
  readonly children: Map<string, TracedLog>;
  /** The latest configuration up to here, committed or not: the one that a server with this log uses (§6). */
  readonly config: TracedConfig;
  /**
   * The index of the configuration's entry, or 0 for the initial configuration. If a snapshot hides that entry, it's
   * the snapshot's last index.
   */
  readonly configIndex: number;
}

/** All known logs of a trace. */
export interface TracedLogTree {
  readonly root: TracedLog;
  /** The entry with this index and term on any server, now or earlier. By Log Matching there is only one. */
  find(index: number, term: number): TracedLog | null;
}

/** Creates the root of a trace's tree, which is the empty log. */
export function createTracedLogTree(voters: readonly string[]): TracedLog {
  const config = { voters: voters.slice().sort(), next: null };
  return { index: 0, term: 0, cmd: 'null', parent: null, children: new Map(), config, configIndex: 0 };
}

export function extendTracedLog(log: TracedLog, term: number, cmd: string): TracedLog {
  const known = log.children.get(`${term} ${cmd}`);
  if (known !== undefined) return known;
  const index = log.index + 1;
  const config = tracedConfigInCommand(cmd);
  return child(log, `${term} ${cmd}`, { index, term, cmd, ...(config === null ? {} : { config, configIndex: index }) });
}

/** The last entry covered by a snapshot whose earlier entries are unknown. */
export function snapshotBaseEntry(log: TracedLog, index: number, term: number, config: TracedConfig): TracedLog {
  const name = `leap ${index} ${term}`;
  return log.children.get(name) ?? child(log, name, { index, term, cmd: 'null', config, configIndex: index });
}

function child(
  parent: TracedLog,
  name: string,
  fields: Pick<TracedLog, 'index' | 'term' | 'cmd'> & Partial<TracedLog>,
): TracedLog {
  const { config, configIndex } = parent;
  const log: TracedLog = { config, configIndex, ...fields, parent, children: new Map() };
  parent.children.set(name, log);
  return log;
}

/** The entry at an index, or null if the log does not have it. */
export function tracedEntryAt(log: TracedLog, index: number): TracedLog | null {
  let node: TracedLog | null = log;
  while (node !== null && node.index > index) node = node.parent;
  return node !== null && node.index === index ? node : null;
}

/** Whether `log` begins with all of `prefix`. */
export function logBeginsWith(log: TracedLog, prefix: TracedLog): boolean {
  return tracedEntryAt(log, prefix.index) === prefix;
}

interface TracedEntry {
  readonly term: number;
  readonly cmd: string;
}

/** Reads the entries of a message: term, [term, cmd] or {term, cmd}. */
export function parseMessageEntries(message: JsonLine): TracedEntry[] {
  const { entries } = message;
  if (!Array.isArray(entries)) return [];
  return entries.map((entry) => {
    if (Array.isArray(entry)) return { term: Number(entry[0]), cmd: canonicalJson(entry[1] ?? null) };
    if (isObject(entry)) return { term: Number(entry.term), cmd: canonicalJson(entry.cmd ?? null) };
    return { term: Number(entry), cmd: 'null' };
  });
}

/** The log after an AppendEntries that passes the consistency check at `previous`, according to Figure 2. */
export function logAfterAppendEntries(log: TracedLog, previous: TracedLog, entries: readonly TracedEntry[]): TracedLog {
  let vouched = previous;
  let conflict = false;
  for (const { term, cmd } of entries) {
    const present = conflict ? null : tracedEntryAt(log, vouched.index + 1);
    if (present === null || present.term !== term) conflict = true;
    vouched = !conflict && present !== null ? present : extendTracedLog(vouched, term, cmd);
  }
  return conflict ? vouched : log;
}

/** Whether a log is at least as up to date as `log` (§5.4.1). */
export function isUpToDate(lastTerm: number, lastIndex: number, log: TracedLog): boolean {
  return lastTerm > log.term || (lastTerm === log.term && lastIndex >= log.index);
}
