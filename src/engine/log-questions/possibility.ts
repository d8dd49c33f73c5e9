/** Decides whether Raft can reach the state in a table, and gives a history or a reason. */
import { findViolations } from '../invariants/safety-monitor';
import { type LogTable, termsOf } from '../scenario-text';
import type { Microseconds, Run } from '../sim';
import type { LogCellRange } from '../trace/step-subject';
import type { Possibility, Search } from './answer-types';
import { cellsOf, contradictionIn, entryIdOf, holdersOf, type No, no } from './contradictions';
import { boundsOf, CLAIMS, firstHistory, type History, knownCommitted } from './history-bounds';
import { HistorySearch } from './history-search';
import { brokenAssumptionOf } from './impossible-start';
import { beforeTerm, contains, type LogNode, LogTree } from './log-tree';
import { historyStory } from './stories';

export function* possibilityOf(table: LogTable, tree = new LogTree(table)): Search<Possibility> {
  const plain = contradictionIn(table, tree);
  if (plain !== null) return plain;
  const search = new HistorySearch(tree);
  const found = yield* firstHistory(search, boundsOf(table, tree, CLAIMS));
  if (found === 'unknown') return { answer: 'unknown' };
  if (found === 'none') {
    const firstOfTerms = tree.entries.filter(({ term, parent }) => parent?.term !== term);
    return (yield* reasonOf(table, tree, search)) ?? no({ type: 'noHistory' }, cellsOf(tree, firstOfTerms));
  }
  const last = lastTermOf(found);
  const story = historyStory(table, tree, found.rounds, found.bounds);
  return {
    answer: 'yes',
    story,
    after: table.firstIndex - 1,
    laterTerm: last > Math.max(...termsOf(table)) ? last : null,
  };
}

/**
 * The answer for a whole story up to a time, if it isn't Raft's doing. Its last logs may well be possible, but a "yes"
 * below a safety violation would read as a verdict on Raft. Null if the answer about the logs can stand.
 *
 * @param start the answer about the table that the story starts from, if it has been left behind
 * @param own the answer about the last logs
 */
export function possibilityOfStory(
  run: Run,
  time: Microseconds,
  start: Possibility | null,
  own: Possibility | null = null,
): Possibility | null {
  if (start?.answer === 'no') return { ...no(start.reason), isAboutStart: true };
  const reason = brokenAssumptionOf(run, time);
  const isSafe = () => findViolations(run, time).length === 0;
  if (reason !== null) return own?.answer !== 'no' && isSafe() ? null : no({ type: reason });
  // The rules lead from one possible state to another, so this "no" can only be about what we assumed for the start.
  return start?.answer === 'yes' && own?.answer === 'no' && isSafe() ? { ...start, isAboutStart: true } : null;
}

const lastTermOf = ({ rounds }: History) => rounds.at(-1)?.term ?? 0;

/** Finds out why a table is impossible, by adding its terms, leaders, and commits to the logs until no history fits. */
function* reasonOf(table: LogTable, tree: LogTree, search: HistorySearch): Search<No | null> {
  const ofLogs = yield* firstHistory(search, boundsOf(table, tree, []));
  if (typeof ofLogs === 'string') return ofLogs === 'none' ? yield* unreachableServer(table) : null;
  const withTerms = yield* firstHistory(search, boundsOf(table, tree, ['terms']));
  if (withTerms === 'none') return no({ type: 'termsTooLow', term: lastTermOf(ofLogs) });
  const withLeaders = yield* firstHistory(search, boundsOf(table, tree, ['terms', 'leaders']));
  if (withTerms === 'unknown' || withLeaders === 'unknown') return null;
  if (withLeaders === 'none') {
    const leaders = table.rows.flatMap(({ leader }, i) => (leader ? i : []));
    const cells = leaders.flatMap((i) => lastCellOf(tree, i));
    return no({ type: 'cannotLead', servers: leaders.map((i) => table.rows[i].name) }, cells);
  }
  const [last] = knownCommitted(table, tree).toSorted((a, b) => b.index - a.index);
  // A leader that was elected before the commit may be missing the entry (Figure 8), so only a later one proves anything.
  const latestCommit = Math.max(...tree.logs.map((log) => (contains(log, last) ? log.term : 0)));
  const rival = tree.logs.findIndex(({ term }) => term > latestCommit);
  if (rival < 0) return no({ type: 'notCommitted', index: last.index }, cellsOf(tree, [last]));
  const facts = { server: table.rows[rival].name, laterTerm: tree.logs[rival].term, ...entryIdOf(last) };
  return no({ type: 'electedWithout', ...facts }, [...cellsOf(tree, [last]), ...lastCellOf(tree, rival)]);
}

const lastCellOf = ({ logs, root }: LogTree, i: number): LogCellRange[] =>
  logs[i] === root ? [] : [{ servers: [i + 1], from: logs[i].index, to: logs[i].index }];

/** Simplifies the table step by step until it is possible. The last thing removed is given as the reason. */
function* unreachableServer(table: LogTable): Search<No | null> {
  for (const [rest, reason] of simplifications(table)) {
    const tree = new LogTree(rest);
    const found = yield* firstHistory(new HistorySearch(tree), boundsOf(rest, tree, []));
    if (found !== 'none') return found === 'unknown' ? null : reason;
  }
  return null;
}

/**
 * Yields simpler and simpler tables. It first empties the logs that another server also holds, then removes terms,
 * starting with the latest.
 */
function* simplifications(table: LogTable): Generator<readonly [LogTable, No]> {
  let rest = table;
  const lacks = (i: number, entry: LogNode, toLead: number | null) => {
    const cells = [{ servers: [i + 1], from: entry.index, to: entry.index }];
    return no({ type: 'cannotSpread', server: table.rows[i].name, ...entryIdOf(entry), toLead }, cells);
  };
  for (;;) {
    const tree = new LogTree(rest);
    const copy = tree.logs.findLastIndex((log) => log !== tree.root && holdersOf(tree, log).length > 1);
    const term = Math.max(...tree.logs.map((log) => log.term));
    if (term === 0) return;
    const server = copy >= 0 ? copy : tree.logs.findIndex((log) => log.term === term);
    const row = rest.rows[server];
    const base = beforeTerm(tree.logs[server], term);
    const isNeeded = copy < 0 && holdersOf(tree, base).length === 1;
    const log = isNeeded ? row.log.filter((entry) => entry.term < term) : [];
    rest = { ...rest, rows: rest.rows.with(server, { ...row, log }) };
    yield [rest, copy >= 0 ? lacks(server, tree.logs[server], null) : lacks(server, base, term)];
  }
}
