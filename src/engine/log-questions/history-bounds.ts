/** Turns a table's terms, leaders, and commits into constraints for the history search. */
import type { LogTable } from '../scenario-text/scenario-types';
import { highestTermOf, termsOf } from '../scenario-text/tables/assumed-terms';
import type { Search } from './answer-types';
import { holdersOf } from './contradictions';
import type { HistoryBounds, HistorySearch, Round } from './history-search';
import { contains, type LogNode, type LogTree, majorityOf, prefixOf } from './log-tree';

/** What a table states apart from its logs. */
export const CLAIMS = ['terms', 'leaders', 'commits'] as const;
type Claim = (typeof CLAIMS)[number];

export interface History {
  readonly rounds: readonly Round[];
  readonly bounds: HistoryBounds;
}

export function* firstHistory(
  search: HistorySearch,
  all: readonly HistoryBounds[],
): Search<History | 'none' | 'unknown'> {
  let result: 'none' | 'unknown' = 'none';
  for (const bounds of all) {
    const rounds = yield* search.find(bounds);
    if (typeof rounds !== 'string') return { rounds, bounds };
    if (rounds === 'unknown') result = rounds;
  }
  return result;
}

/** The alternative sets of constraints under which the table's claims can hold, starting with the earliest terms. */
export function boundsOf(table: LogTable, tree: LogTree, claims: readonly Claim[]): HistoryBounds[] {
  const { rows } = table;
  // A follower's assumed term mustn't rule out a history, so it may be as high as any in the table.
  const terms = termsOf(table).map((assumed, i) => {
    const { term, leader, candidate } = rows[i];
    return term !== undefined || leader || candidate ? assumed : Math.max(assumed, highestTermOf(table));
  });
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

export const knownCommitted = ({ rows }: LogTable, tree: LogTree): LogNode[] =>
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
