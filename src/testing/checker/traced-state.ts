/** The state of a server according to the trace so far. */

import {
  canonicalJson,
  intField,
  isObject,
  type JsonLine,
  stringListField,
  type ViolationReporter,
} from './trace-line-fields';
import { isSameTracedConfig, parseTracedConfig } from './traced-config';
import {
  extendTracedLog,
  snapshotBaseEntry,
  type TracedLog,
  type TracedLogTree,
  tracedEntryAt,
} from './traced-log-tree';

/** What survives a crash. */
export interface TracedDurableState {
  readonly term: number;
  readonly votedFor: string | null;
  readonly log: TracedLog;
  /** The last entry covered by the snapshot, or the root if there's no snapshot. */
  readonly base: TracedLog;
}

export interface TracedState extends TracedDurableState {
  readonly role: string;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly votes: readonly string[];
  readonly next: Readonly<Record<string, number>>;
  readonly match: Readonly<Record<string, number>>;
  readonly deadline: number | null;
}

export function durableStateOf({ term, votedFor, log, base }: TracedState): TracedDurableState {
  return { term, votedFor, log, base };
}

export function emptyTracedState(log: TracedLog): TracedState {
  const durable = { term: 0, votedFor: null, log, base: log };
  return {
    ...durable,
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    votes: [],
    next: {},
    match: {},
    deadline: null,
  };
}

/** The state after a line. Omitted fields do not change. */
export function mergeTracedState(
  state: TracedState,
  news: JsonLine,
  tree: TracedLogTree,
  report: ViolationReporter,
): TracedState {
  const has = (key: string): boolean => Object.hasOwn(news, key);
  const number = (key: string, otherwise: number): number => {
    if (!has(key)) return otherwise;
    if (typeof news[key] === 'number') return news[key];
    report('format', `${key} is no number`);
    return otherwise;
  };
  const base = has('base') ? mergeBase(state, news.base, tree, report) : state.base;
  return {
    term: number('currentTerm', state.term),
    votedFor: has('votedFor') ? (news.votedFor as string | null) : state.votedFor,
    base,
    log: mergeLog(state.log, base, news, report),
    role: has('role') ? String(news.role) : state.role,
    commitIndex: number('commitIndex', state.commitIndex),
    lastApplied: number('lastApplied', state.lastApplied),
    votes: has('votesGranted') ? stringListField(news.votesGranted) : state.votes,
    next: has('nextIndex') ? indexes(news.nextIndex) : state.next,
    match: has('matchIndex') ? indexes(news.matchIndex) : state.match,
    deadline: has('electionDeadline') ? number('electionDeadline', 0) : state.deadline,
  };
}

function indexes(value: unknown): Record<string, number> {
  return Object.fromEntries(Object.entries(isObject(value) ? value : {}).map(([id, index]) => [id, Number(index)]));
}

/** Resolves a line's `base` to an entry. If the snapshot has a configuration, it must match the log's at that entry. */
function mergeBase(
  { log, base }: TracedState,
  news: unknown,
  tree: TracedLogTree,
  report: ViolationReporter,
): TracedLog {
  if (!isObject(news) || intField(news, 'index') < 0) {
    report('format', 'base has no index');
    return base;
  }
  const [index, term] = [intField(news, 'index'), intField(news, 'term')];
  if (index === 0) return tree.root;
  const own = tracedEntryAt(log, index);
  const config = parseTracedConfig(news.cfg);
  const known = own?.term === term ? own : tree.find(index, term);
  if (known === null) return snapshotBaseEntry(tree.root, index, term, config ?? tree.root.config);
  if (config !== null && !isSameTracedConfig(config, known.config)) {
    report('snapshot', `the snapshot at ${index} holds another configuration than the log had there`);
  }
  return known;
}

/** Applies a line's changes to the log. A log that doesn't contain the base is discarded. */
function mergeLog(log: TracedLog, base: TracedLog, news: JsonLine, report: ViolationReporter): TracedLog {
  if (Array.isArray(news.log)) return grow(base, news.log, news.cmds, report);
  const present = tracedEntryAt(log, base.index) === base ? log : base;
  const { logDelta: delta } = news;
  if (!isObject(delta)) return present;
  const from = intField(delta, 'from');
  const kept = from > base.index ? tracedEntryAt(present, from - 1) : null;
  if (kept === null || !Array.isArray(delta.terms)) {
    report('format', `logDelta from ${from} does not fit a log from ${base.index + 1} to ${present.index}`);
    return present;
  }
  return grow(kept, delta.terms, delta.cmds, report);
}

function grow(start: TracedLog, terms: readonly unknown[], cmds: unknown, report: ViolationReporter): TracedLog {
  const commands = Array.isArray(cmds) ? cmds : [];
  if (Array.isArray(cmds) && cmds.length !== terms.length) report('format', 'cmds are not parallel to the terms');
  let log = start;
  terms.forEach((term, i) => {
    log = extendTracedLog(log, Number(term), canonicalJson(commands[i] ?? null));
  });
  return log;
}
