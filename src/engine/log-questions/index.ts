/** Three questions about a table of logs: can it happen, who can win the next election, and which entries are safe? */
import { type LogTable, termsOf } from '../scenario-text';
import { withLeadersInSharedTerm } from '../scenario-text/tables/assumed-terms';
import { groupBy } from '../utils';
import type { AssumedTerm, LogAnswers, Search } from './answer-types';
import { candidatesOf } from './candidates';
import { contradictionInLogs } from './contradictions';
import { fatesOf } from './fates';
import { LogTree } from './log-tree';
import { possibilityOf, possibilityOfStory } from './possibility';

export * from './answer-types';
export { type Happening, happeningsOf } from './happenings';
export { storyText } from './stories';
export { hasCutLink, logsOfFrame, type NotApplicable, tableOfFrame } from './table-of-run';
export { candidatesOf, fatesOf, possibilityOf, possibilityOfStory };

/** Answers all three questions. The result is deterministic. */
export function* answerLogQuestions(table: LogTable): Search<LogAnswers> {
  const tree = new LogTree(table);
  const possible = yield* possibilityOf(table, tree);
  const entries = contradictionInLogs(table, tree) === null ? yield* fatesOf(table) : [];
  return { possible, candidates: candidatesOf(table), entries };
}

/** The terms that are assumed where the table gives none. Term 0 is not listed. */
export function assumedTermsOf(table: LogTable, hasRuleOff = false): AssumedTerm[] {
  const terms = termsOf(hasRuleOff ? withLeadersInSharedTerm(table) : table);
  const open = table.rows.flatMap(({ name, term, leader, candidate }, i) => {
    const role = leader ? 'leader' : candidate ? 'candidate' : 'follower';
    return term === undefined && terms[i] > 0 ? ({ name, role, term: terms[i] } as const) : [];
  });
  const groups = groupBy(open, ({ role, term }) => `${role} ${term}`).values();
  return [...groups].map((all) => ({ servers: all.map(({ name }) => name), role: all[0].role, term: all[0].term }));
}

/** Runs a search to its end. */
export function searchToEnd<T>(search: Search<T>): T {
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

/** A table with nothing but the terms of each server's entries. */
export const tableOfLogs = (logs: readonly (readonly number[])[]): LogTable => ({
  firstIndex: 1,
  rows: logs.map((terms, i) => ({
    name: `S${i + 1}`,
    log: terms.map((term) => ({ term, command: null })),
    committed: 0,
    leader: false,
    down: false,
  })),
});
