/** Checks that prove a table impossible without a search. */
import type { ServerId } from '../cluster-model';
import type { LogTable } from '../scenario-text/scenario-types';
import { termsOf } from '../scenario-text/tables/assumed-terms';
import type { LogCellRange } from '../trace/step-subject';
import type { EntryId, Impossibility, Possibility } from './answer-types';
import { beforeTerm, contains, getsVote, type LogNode, type LogTree, majorityOf } from './log-tree';

export type No = Possibility & { readonly answer: 'no' };

export const no = (reason: Impossibility, cells: readonly LogCellRange[] = []): No => ({ answer: 'no', reason, cells });

export const entryIdOf = ({ index, term }: EntryId): EntryId => ({ index, term });

export const holdersOf = (tree: LogTree, entry: LogNode): ServerId[] =>
  tree.logs.flatMap((log, i) => (contains(log, entry) ? i + 1 : []));

export const cellsOf = (tree: LogTree, entries: readonly LogNode[]): LogCellRange[] =>
  entries.map((entry) => ({ servers: holdersOf(tree, entry), from: entry.index, to: entry.index }));

export const contradictionIn = (table: LogTable, tree: LogTree): No | null =>
  contradictionInLogs(table, tree) ?? contradictionInElections(tree) ?? contradictionInRoles(table);

/**
 * Looks for logs that contradict each other. A term has at most one leader, which writes each of that term's entries
 * once, one after another, on top of one log (§5.3).
 */
export function contradictionInLogs(table: LogTable, tree: LogTree): No | null {
  const { rows, firstIndex } = table;
  const firstHolder = (entry: LogNode) => holdersOf(tree, entry)[0];
  const entries = tree.entries.toSorted((a, b) => a.index - b.index);
  const firstPair = (passes: (a: LogNode, b: LogNode) => boolean) => {
    for (const [i, a] of entries.entries()) {
      const second = entries.find((b, k) => k > i && a.term === b.term && passes(a, b));
      if (second !== undefined) return [a, second];
    }
    return undefined;
  };
  const namesOf = (pair: readonly LogNode[]) => pair.map((entry) => rows[firstHolder(entry) - 1].name);

  const twins = firstPair((a, b) => a.index === b.index);
  if (twins !== undefined) {
    const [a, b] = twins.map((entry) => rows[firstHolder(entry) - 1].log);
    const from = firstIndex + a.findIndex(({ term }, i) => term !== b[i].term);
    const cells = [{ servers: twins.map(firstHolder), from, to: twins[0].index }];
    return no({ type: 'logMatching', servers: namesOf(twins), ...entryIdOf(twins[0]) }, cells);
  }
  const starts = firstPair((a, b) => a.parent?.term !== a.term && b.parent?.term !== b.term);
  if (starts !== undefined) {
    const indexes = starts.map(({ index }) => index);
    return no(
      { type: 'twoBeginnings', servers: namesOf(starts), term: starts[0].term, indexes },
      cellsOf(tree, starts),
    );
  }
  for (const entry of entries) {
    const commandOf = (id: ServerId) => JSON.stringify(rows[id - 1].log[entry.index - firstIndex].command);
    const [one, ...others] = holdersOf(tree, entry).filter((id) => commandOf(id) !== 'null');
    const other = others.find((id) => commandOf(id) !== commandOf(one));
    if (other === undefined) continue;
    const servers = [rows[one - 1].name, rows[other - 1].name];
    const cells = [{ servers: [one, other], from: entry.index, to: entry.index }];
    return no({ type: 'twoCommands', servers, ...entryIdOf(entry) }, cells);
  }
  return null;
}

/**
 * Checks that each term's leader could have been elected. Every branch of the tree must have been on some server at
 * every later election, or it would be gone, and that server denies its vote to a candidate whose log is behind
 * (§5.4.1).
 */
function contradictionInElections(tree: LogTree): No | null {
  const servers = tree.logs.length;
  const starts = tree.entries.filter(({ term, parent }) => parent?.term !== term).sort((a, b) => a.term - b.term);
  for (const start of starts) {
    const { term } = start;
    const base = beforeTerm(start, term);
    const earlier = [...new Set(tree.logs.map((log) => beforeTerm(log, term)))];
    const ends = earlier.filter((end) => earlier.every((other) => other === end || !contains(other, end)));
    const ahead = ends.filter((end) => !getsVote(base, end)).sort((a, b) => a.term - b.term);
    if (servers - ahead.length >= majorityOf(servers)) continue;
    const facts = { term, base: base.index === 0 ? null : entryIdOf(base), ahead: ahead.map(entryIdOf), servers };
    return no({ type: 'noMajority', ...facts }, cellsOf(tree, [start, ...ahead]));
  }
  return null;
}

function contradictionInRoles(table: LogTable): No | null {
  const { rows } = table;
  const terms = termsOf(table);
  const termOf = (row: (typeof rows)[number]) => terms[rows.indexOf(row)];
  for (const row of rows) {
    const term = termOf(row);
    const leaders = rows.filter((other) => other.leader && termOf(other) === term);
    if (leaders.length > 1) return no({ type: 'twoLeaders', servers: leaders.map(({ name }) => name), term });
    const candidate = rows[(row.votedFor ?? 0) - 1];
    if (candidate !== undefined && termOf(candidate) < term) {
      return no({ type: 'voteAhead', server: row.name, candidate: candidate.name, term });
    }
    const won = row.leader ? term : (row.log.at(-1)?.term ?? 0);
    const servers = rows.flatMap((other) => (termOf(other) >= won ? other.name : []));
    if (servers.length < majorityOf(rows.length)) return no({ type: 'tooFewInTerm', servers, term: won });
  }
  return null;
}
