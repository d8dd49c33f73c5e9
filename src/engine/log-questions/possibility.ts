/** Decides whether Raft can reach the state in a table, and gives a history or a reason. */
import { type LogTable, termsOf } from '../scenario-text';
import type { LogCellRange } from '../trace/step-subject';
import type { Possibility, Search } from './answer-types';
import {
  cellsOf,
  contradictionInElections,
  contradictionInLogs,
  contradictionInRoles,
  entryIdOf,
  holdersOf,
  type No,
  no,
} from './contradictions';
import { type HistoryBounds, HistorySearch, type Round } from './history-search';
import { beforeTerm, contains, type LogNode, LogTree, majorityOf, prefixOf } from './log-tree';
import { historyStory } from './stories';

/** What a table states apart from its logs. */
const CLAIMS = ['terms', 'leaders', 'commits'] as const;
type Claim = (typeof CLAIMS)[number];

interface History {
  readonly rounds: readonly Round[];
  readonly bounds: HistoryBounds;
}

export function* possibilityOf(table: LogTable, tree = new LogTree(table)): Search<Possibility> {
  const plain = contradictionInLogs(table, tree) ?? contradictionInElections(tree) ?? contradictionInRoles(table);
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
  return no({ type: 'notCommitted', index: last.index }, cellsOf(tree, [last]));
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

function* firstHistory(search: HistorySearch, all: readonly HistoryBounds[]): Search<History | 'none' | 'unknown'> {
  let result: 'none' | 'unknown' = 'none';
  for (const bounds of all) {
    const rounds = yield* search.find(bounds);
    if (typeof rounds !== 'string') return { rounds, bounds };
    if (rounds === 'unknown') result = rounds;
  }
  return result;
}

/** The alternative sets of constraints under which the table's claims can hold, starting with the earliest terms. */
function boundsOf(table: LogTable, tree: LogTree, claims: readonly Claim[]): HistoryBounds[] {
  const { rows } = table;
  const terms = termsOf(table);
  const highest = Math.max(...terms);
  const isBound = claims.includes('terms') && rows.some((row) => row.term !== undefined || row.votedFor !== undefined);
  // Each election after the last entry's term settles at least one server's log, so only a few later terms need to be
  // tried.
  const tops = Array.from({ length: isBound ? 1 : rows.length + 2 }, (_, i) => highest + i);
  return tops.flatMap((top) => {
    // The history must end with each leader in its own term, because a run starts that way. A candidate's term has had
    // no leader yet, so its history ends one term earlier.
    const lastTerms = rows.map(({ leader, candidate }, i) =>
      isBound || (leader && claims.includes('leaders')) ? terms[i] - (candidate ? 1 : 0) : top,
    );
    const votes = rows.map(({ votedFor, candidate }) =>
      isBound && !candidate && votedFor !== undefined ? votedFor && votedFor - 1 : undefined,
    );
    const named = rows.flatMap(({ leader }, i) => (leader ? [[lastTerms[i], i] as const] : []));
    const leaders = new Map(claims.includes('leaders') ? named : []);
    const commits = claims.includes('commits') ? possibleCommits(table, tree, lastTerms) : [tree.root];
    return commits.map((committed) => ({ lastTerms, votes, leaders, committed }));
  });
}

const knownCommitted = ({ rows }: LogTable, tree: LogTree): LogNode[] =>
  rows.map(({ committed }, i) => prefixOf(tree.logs[i], tree.root.index + committed));

/**
 * The entries whose commit in their own term (§5.4.2) would explain what the table marks as committed with `|`. The
 * root if it marks nothing.
 */
function possibleCommits(table: LogTable, tree: LogTree, lastTerms: readonly number[]): LogNode[] {
  const known = knownCommitted(table, tree);
  const [last] = known.toSorted((a, b) => b.index - a.index);
  if (known.some((entry) => !contains(last, entry))) return [];
  if (last === tree.root) return [last];
  const latest = Math.min(...lastTerms.filter((_, i) => known[i] === last));
  return tree.entries.filter(
    (entry) =>
      contains(entry, last) &&
      (entry === last || entry.parent?.term !== entry.term) &&
      entry.term <= latest &&
      holdersOf(tree, entry).length >= majorityOf(known.length),
  );
}
