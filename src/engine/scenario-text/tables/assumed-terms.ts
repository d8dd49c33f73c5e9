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
 * The highest term that we assume the whole cluster knows of. An entry or a leader proves that a majority reached its
 * term, but any other server may have raised its term alone, so beside a leader, that term is only its own.
 */
export function sharedTermOf(table: LogTable): Term {
  const { rows } = table;
  if (!rows.some(({ leader }) => leader)) return highestTermOf(table);
  const isShared = ({ leader, votedFor }: TableRow) => leader || rows[(votedFor ?? 0) - 1]?.leader;
  return highestTermOf({ ...table, rows: rows.map(({ term, ...row }, i) => (isShared(rows[i]) ? rows[i] : row)) });
}

/** Cached, because `termsOf` is called often and finding a leader's term takes a search. */
const known = new WeakMap<readonly TableRow[], readonly Term[]>();

/**
 * The term of each server. If the table doesn't specify it, a leader gets a term that it could have won, a candidate
 * gets a term that has no leader, and any other server gets the shared term.
 */
export function termsOf(table: LogTable): readonly Term[] {
  const terms = known.get(table.rows) ?? termsGiven(sharedTermOf, table);
  known.set(table.rows, terms);
  return terms;
}

type SharedTerm = (table: LogTable) => Term;

function termsGiven(shared: SharedTerm, table: LogTable): Term[] {
  let { rows } = table;
  const open = rows.filter(({ leader, term }) => leader && term === undefined);
  for (const leader of open.sort((a, b) => lastTermOf(b) - lastTermOf(a) || b.log.length - a.log.length)) {
    const at = rows.indexOf(leader);
    rows = rows.with(at, { ...leader, term: termOfLeader(table, rows, at, shared({ ...table, rows })) });
  }
  const highest = shared({ ...table, rows });
  const hasLeader = rows.some((row) => (row.leader && row.term === highest) || lastTermOf(row) === highest);
  const ofCandidate = highest === 0 || hasLeader ? highest + 1 : highest;
  // A server has reached every term in which somebody voted for it.
  const votesFor = (id: number) => rows.map(({ votedFor, term = 0 }) => (votedFor === id ? term : 0));
  return rows.map(({ term, candidate }, i) => term ?? Math.max(candidate ? ofCandidate : highest, ...votesFor(i + 1)));
}

/** Gives a term to each leader that has none. With a rule off, any server could have won the shared term. */
export function withLeadersInSharedTerm(table: LogTable, term = sharedTermOf(table)): LogTable {
  return { ...table, rows: table.rows.map((row) => (row.leader ? { term, ...row } : row)) };
}

/**
 * Before compiler 9, every row without a term got the highest one in the table. Where that makes a difference, this
 * returns a table with those terms typed in, and otherwise the same table.
 */
export function withOlderTerms(table: LogTable, hasRuleOff: boolean): LogTable {
  const highest = highestTermOf(table);
  if (highest === sharedTermOf(table)) return table;
  const terms = termsGiven(highestTermOf, hasRuleOff ? withLeadersInSharedTerm(table, highest) : table);
  const current = termsOf(hasRuleOff ? withLeadersInSharedTerm(table) : table);
  if (`${terms}` === `${current}`) return table;
  return { ...table, rows: table.rows.map((row, i) => ({ ...row, term: terms[i] })) };
}

/** A term that the leader in row `at` could have won, or `highest` if there's none. */
function termOfLeader(table: LogTable, rows: readonly TableRow[], at: number, highest: Term): Term {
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
