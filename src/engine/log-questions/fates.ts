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
  const { wins, isComplete } = yield* futureLeaders(table, tree);
  const settled = tree.entries.filter((entry) => isBeyondReach(entry, table, tree));
  const entries = tree.entries.toSorted((a, b) => a.index - b.index || a.term - b.term);
  const storyOf = ({ state, leader }: Win) => futureStory(table, movesTo(state), leader);
  return entries.map((entry): EntryFate => {
    const facts = { ...entryIdOf(entry), servers: holdersOf(tree, entry) };
    const winWith = (has: boolean) => wins.find(({ state, leader }) => contains(state.logs[leader], entry) === has);
    const [kept, lost] = [winWith(true), winWith(false)];
    if (kept && lost) return { ...facts, fate: 'open', kept: storyOf(kept), lost: storyOf(lost) };
    const isCertain = isComplete || settled.some((other) => contains(other, entry) || !contains(entry, other));
    if (!isCertain) return { ...facts, fate: 'unknown' };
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

/** For each log that a later leader can have, the shortest sequence of moves that leads to it. */
function* futureLeaders(table: LogTable, tree: LogTree): Search<{ wins: Win[]; isComplete: boolean }> {
  const wins = new Map<LogNode, Win>();
  const states: State[] = [{ logs: tree.logs, term: 0, before: null, move: null }];
  const seen = new Set<string>();
  const terms = termsOf(table);
  // A leader that could not win another election can still send entries to servers that know of no later term.
  const stale = table.rows.flatMap(({ leader, down }, i) =>
    leader && !down && !isElectable(tree.logs[i], tree.logs) ? i : [],
  );
  for (const [count, state] of states.entries()) {
    if (count % REPORT_EVERY === 0) yield { question: 'entries', states: count };
    if (count === SEARCH_EFFORT) return { wins: [...wins.values()], isComplete: false };
    const { logs } = state;
    const reach = (move: FutureMove) => {
      const next = logs.with(move.server, move.log);
      const term = move.isElected ? ELECTED : terms[move.leader];
      const ids = next.map(({ id }) => id);
      const key = move.isElected ? String.fromCharCode(...ids.sort((a, b) => a - b)) : `${term} ${ids}`;
      if (states.length > SEARCH_EFFORT || seen.has(key)) return;
      seen.add(key);
      states.push({ logs: next, term, before: state, move });
    };
    for (const [leader, log] of logs.entries()) {
      if (logs.indexOf(log) < leader || !isElectable(log, logs)) continue;
      if (!wins.has(log)) wins.set(log, { state, leader });
      for (const move of replacements(logs, leader, true)) reach(move);
    }
    for (const leader of stale.filter((one) => terms[one] >= state.term)) {
      const own = logs[leader];
      if (own.term < terms[leader])
        reach({ leader, server: leader, log: tree.child(own, terms[leader]), isElected: false });
      for (const move of replacements(logs, leader, false)) if (terms[move.server] <= terms[leader]) reach(move);
    }
  }
  return { wins: [...wins.values()], isComplete: true };
}

function replacements(logs: readonly LogNode[], leader: number, isElected: boolean): FutureMove[] {
  return logs.flatMap((own, server) => {
    const log = firstConflict(logs[leader], own);
    return log === null ? [] : { leader, server, log, isElected };
  });
}

/** The leader's first entry that conflicts with the follower's log, or null. */
function firstConflict(leader: LogNode, follower: LogNode): LogNode | null {
  let conflict: LogNode | null = null;
  for (let [a, b] = [leader, follower]; a !== b; ) {
    const index = Math.max(a.index, b.index);
    if (a.index === b.index) conflict = a;
    if (a.index === index) a = a.parent as LogNode;
    if (b.index === index) b = b.parent as LogNode;
  }
  return conflict;
}

const movesTo = ({ before, move }: State): FutureMove[] => (before && move ? [...movesTo(before), move] : []);
