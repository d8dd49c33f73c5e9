/**
 * Works out which entries every later leader must have (safe), which none can have (doomed), and which some may have
 * (open).
 *
 * Looking at the next election isn't enough. A leader that replaces a follower's entries with older ones makes that
 * follower less up to date, which lets other servers win. That's the only way to create a new winner, because new
 * entries and longer logs only cost votes. So the search tries, breadth first, every way to replace one follower's
 * conflicting entries with one of a leader's entries.
 */
import type { Term } from '../cluster-model';
import { type LogTable, termsOf } from '../scenario-text';
import { type EntryFate, REPORT_EVERY, SEARCH_EFFORT, type Search } from './answer-types';
import { entryIdOf, holdersOf } from './contradictions';
import { contains, getsVote, isElectable, type LogNode, LogTree, majorityOf } from './log-tree';
import { type FutureMove, futureStory } from './stories';

interface State {
  readonly logs: readonly LogNode[];
  /** Leaders of terms before this one can no longer send entries. Infinity after an election. */
  readonly term: Term;
  readonly before: State | null;
  readonly move: FutureMove | null;
}

interface Win {
  readonly state: State;
  readonly leader: number;
}

const ELECTED = Number.POSITIVE_INFINITY;

/** Finds the fate of every entry. The table's logs must not contradict each other. */
export function* fatesOf(table: LogTable, tree = new LogTree(table)): Search<EntryFate[]> {
  const settled = tree.entries.filter((entry) => isBeyondReach(entry, table, tree));
  const inDoubt = tree.entries.filter(
    (entry) => !settled.some((other) => contains(other, entry) || !contains(entry, other)),
  );
  const { wins, isComplete } = yield* futureLeaders(table, tree, inDoubt);
  const entries = tree.entries.toSorted((a, b) => a.index - b.index || a.term - b.term);
  const storyOf = ({ state, leader }: Win) => futureStory(table, movesTo(state), leader);
  return entries.map((entry): EntryFate => {
    const facts = { ...entryIdOf(entry), servers: holdersOf(tree, entry) };
    const winWith = (has: boolean) => wins.find(({ state, leader }) => contains(state.logs[leader], entry) === has);
    const [kept, lost] = [winWith(true), winWith(false)];
    if (kept && lost) return { ...facts, fate: 'open', kept: storyOf(kept), lost: storyOf(lost) };
    if (!isComplete && inDoubt.includes(entry)) return { ...facts, fate: 'unknown' };
    return { ...facts, fate: kept ? 'safe' : 'doomed' };
  });
}

/**
 * Whether no leader can overwrite the entry: a majority has it, and every server without it is less up to date and is
 * not a leader.
 */
function isBeyondReach(entry: LogNode, { rows }: LogTable, tree: LogTree): boolean {
  const isMajority = holdersOf(tree, entry).length >= majorityOf(tree.logs.length);
  return isMajority && tree.logs.every((log, i) => contains(log, entry) || !(getsVote(log, entry) || rows[i].leader));
}

/**
 * For each log that a later leader can have, the shortest sequence of moves that leads to it. The search ends early
 * once every entry in doubt has one leader that has it and one that doesn't.
 */
function* futureLeaders(
  table: LogTable,
  tree: LogTree,
  inDoubt: readonly LogNode[],
): Search<{ wins: Win[]; isComplete: boolean }> {
  const wins = new Map<LogNode, Win>();
  const states: State[] = [{ logs: tree.logs, term: 0, before: null, move: null }];
  const seen = new Set<string>();
  const terms = termsOf(table);
  const isOpen = (entry: LogNode) => new Set([...wins.keys()].map((log) => contains(log, entry))).size === 2;
  const conflictOf = cached(firstConflict);
  // A leader that could not win another election can still send entries to servers that know of no later term.
  const stale = table.rows.flatMap(({ leader, down }, i) =>
    leader && !down && !isElectable(tree.logs[i], tree.logs) ? i : [],
  );
  for (const [count, state] of states.entries()) {
    if (count % REPORT_EVERY === 0) yield { question: 'entries', states: count };
    if (count === SEARCH_EFFORT) return { wins: [...wins.values()], isComplete: false };
    const { logs } = state;
    const sorted = logs.map(({ id }) => id).sort((a, b) => a - b);
    const reach = (move: FutureMove) => {
      const term = move.isElected ? ELECTED : terms[move.leader];
      const key = move.isElected
        ? keyAfter(sorted, logs[move.server].id, move.log.id)
        : `${term} ${logs.with(move.server, move.log).map(({ id }) => id)}`;
      if (states.length > SEARCH_EFFORT || seen.has(key)) return;
      seen.add(key);
      states.push({ logs: logs.with(move.server, move.log), term, before: state, move });
    };
    const replace = (leader: number, isElected: boolean) => {
      for (let server = 0; server < logs.length; server++) {
        // After an election, servers with the same log are interchangeable.
        if (isElected ? logs.indexOf(logs[server]) < server : terms[server] > terms[leader]) continue;
        const log = conflictOf(logs[leader], logs[server]);
        if (log !== null) reach({ leader, server, log, isElected });
      }
    };
    for (const [leader, log] of logs.entries()) {
      if (logs.indexOf(log) < leader || !isElectable(log, logs)) continue;
      if (!wins.has(log)) {
        wins.set(log, { state, leader });
        if (inDoubt.every(isOpen)) return { wins: [...wins.values()], isComplete: true };
      }
      if (states.length <= SEARCH_EFFORT) replace(leader, true);
    }
    for (const leader of stale.filter((one) => terms[one] >= state.term)) {
      const own = logs[leader];
      if (own.term < terms[leader])
        reach({ leader, server: leader, log: tree.child(own, terms[leader]), isElected: false });
      replace(leader, false);
    }
  }
  return { wins: [...wins.values()], isComplete: true };
}

/** The sorted IDs of the logs, as a string, after one of them has been replaced. */
function keyAfter(sorted: readonly number[], removed: number, added: number): string {
  const ids = sorted.slice();
  let at = ids.indexOf(removed);
  for (; at > 0 && ids[at - 1] > added; at--) ids[at] = ids[at - 1];
  for (; at < ids.length - 1 && ids[at + 1] < added; at++) ids[at] = ids[at + 1];
  ids[at] = added;
  return String.fromCharCode(...ids);
}

function cached(find: typeof firstConflict): typeof firstConflict {
  const known: (LogNode | null | undefined)[][] = [];
  return (leader, follower) => {
    known[leader.id] ??= [];
    const row = known[leader.id];
    if (row[follower.id] === undefined) row[follower.id] = find(leader, follower);
    return row[follower.id] ?? null;
  };
}

/** The leader's first entry that conflicts with the follower's log, or null. */
function firstConflict(leader: LogNode, follower: LogNode): LogNode | null {
  let conflict: LogNode | null = null;
  for (let [a, b] = [leader, follower]; a !== b;) {
    const index = Math.max(a.index, b.index);
    if (a.index === b.index) conflict = a;
    if (a.index === index) a = a.parent as LogNode;
    if (b.index === index) b = b.parent as LogNode;
  }
  return conflict;
}

const movesTo = ({ before, move }: State): FutureMove[] => (before && move ? [...movesTo(before), move] : []);
