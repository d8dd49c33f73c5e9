/** Chooses the terms that a table doesn't specify. */
import type { Term } from '../../cluster-model';
import { type HistoryBounds, HistorySearch } from '../../log-questions/history-search';
import { contains, LogTree } from '../../log-questions/log-tree';
import type { LogTable, TableRow } from '../scenario-types';

const lastTermOf = ({ log }: Pick<TableRow, 'log'>): Term => log.at(-1)?.term ?? 0;

/** The highest term in the table. A leader's term is at least 1. */
export const highestTermOf = ({ rows }: LogTable): Term =>
  Math.max(...rows.map(({ term, log, leader }) => term ?? log.at(-1)?.term ?? (leader ? 1 : 0)));

/**
 * The term of each server. If the table doesn't specify it, a leader gets a term that it could have won, a candidate
 * gets a term that has no leader, and any other server gets the highest term.
 */
export function termsOf(table: LogTable): Term[] {
  const rows = withLeaderTerms(table);
  const highest = highestTermOf({ ...table, rows });
  const hasLeader = rows.some((row) => (row.leader && row.term === highest) || lastTermOf(row) === highest);
  const ofCandidate = highest === 0 || hasLeader ? highest + 1 : highest;
  return rows.map(({ term, candidate }) => term ?? (candidate ? ofCandidate : highest));
}

/** Cached, because `termsOf` is called often and finding a leader's term takes a search. */
const known = new WeakMap<readonly TableRow[], readonly TableRow[]>();

function withLeaderTerms(table: LogTable): readonly TableRow[] {
  let rows = known.get(table.rows) ?? table.rows;
  const open = rows.filter(({ leader, term }) => leader && term === undefined);
  for (const leader of open.sort((a, b) => lastTermOf(b) - lastTermOf(a) || b.log.length - a.log.length)) {
    const at = rows.indexOf(leader);
    rows = rows.with(at, { ...leader, term: termOfLeader(table, rows, at) });
  }
  known.set(table.rows, rows);
  return rows;
}

/** A term that the leader in row `at` could have won, or the highest term if there's none. */
function termOfLeader(table: LogTable, rows: readonly TableRow[], at: number): Term {
  const highest = highestTermOf({ ...table, rows });
  const own = Math.max(1, lastTermOf(rows[at]));
  const earlier = Array.from({ length: Math.min(highest - own, rows.length) }, (_, i) => own + i);
  const [next, ...later] = rows.map((_, i) => highest + 1 + i);
  // Assume that the first leader is the current one. A second leader is more likely a deposed one from an earlier term.
  const hasRival = rows.some((row) => row.leader && row.term === highest);
  const terms = hasRival ? [...earlier, next, ...later] : [highest, next, ...earlier, ...later];
  const isBound = table.rows.some(({ term, votedFor }) => term !== undefined || votedFor !== undefined);
  const search = new HistorySearch(new LogTree(table));
  let reports = 0;
  for (const spare of isBound ? [0] : [0, rows.length + 1]) {
    for (const term of terms) {
      const bounds = boundsWith(rows.with(at, { ...rows[at], term }), Math.max(term, highest) + spare, search.tree);
      if (bounds === null) continue;
      const history = search.find(bounds);
      let step = history.next();
      while (!step.done && ++reports < MOST_REPORTS) step = history.next();
      if (step.value !== 'none') return term;
    }
  }
  return highest;
}

/**
 * The editor parses on every keystroke, so the search stops after this many progress reports and accepts the term that
 * it's trying.
 */
const MOST_REPORTS = 5;

/**
 * The constraints for the history search, or null if a term has two leaders or a leader is missing an entry from its
 * own term.
 */
function boundsWith(rows: readonly TableRow[], top: Term, tree: LogTree): HistoryBounds | null {
  const named = rows.flatMap(({ leader, term }, i) => (leader && term !== undefined ? [[term, i] as const] : []));
  const leaders = new Map(named);
  const lacksEntry = named.some(([term, i]) =>
    tree.entries.some((entry) => entry.term === term && !contains(tree.logs[i], entry)),
  );
  if (lacksEntry || leaders.size < named.length) return null;
  return {
    lastTerms: rows.map(({ term, candidate }) => (term === undefined ? top : term - (candidate ? 1 : 0))),
    votes: rows.map(({ votedFor, candidate }) => (candidate ? undefined : votedFor && votedFor - 1)),
    leaders,
    committed: tree.root,
  };
}
