/** Whether a run starts from a state that Raft can't reach. Raft's guarantees don't cover such a run. */

import { findViolations } from '../invariants/safety-monitor';
import { parseLesson } from '../scenario-text/parse/parse-lesson';
import type { LogTable, TableRow } from '../scenario-text/scenario-types';
import { initialStatesOf } from '../scenario-text/tables/table';
import { type AnyRun, type InitialServerState, lastActionTime, type Microseconds, type Run, SECOND } from '../sim';
import { rulesOffUntil } from '../trace/rules-off';
import { contradictionIn } from './contradictions';
import { boundsOf, CLAIMS, firstHistory } from './history-bounds';
import { HistorySearch } from './history-search';
import { LogTree } from './log-tree';

/** Every scenario is checked as it's compiled, so the search gives up after this many progress reports. */
const MOST_REPORTS = 3;

/** The question doesn't apply with a rule off, or with servers that still have to be added. */
const isAskable = ({ options, voters }: Run['config']): boolean => options.off.length === 0 && voters === 0;

/** @param table the table that the run starts from */
export function hasImpossibleStart(run: AnyRun, table = startingTableOf(run)): boolean {
  if (table === null || !isAskable((run as Run).config)) return false;
  const tree = new LogTree(table);
  if (contradictionIn(table, tree) !== null) return true;
  const search = firstHistory(new HistorySearch(tree), boundsOf(table, tree, CLAIMS));
  let step = search.next();
  for (let reports = 0; !step.done && reports < MOST_REPORTS; reports++) step = search.next();
  return step.done && step.value !== 'unknown' ? step.value === 'none' : breaksByTheRules(run as Run);
}

/** Raft is safe from every state that it can reach, so a violation without any foul play proves that it can't. */
function breaksByTheRules(run: Run): boolean {
  const end = lastActionTime(run) + SECOND;
  return brokenAssumptionOf(run, end) === null && findViolations(run, end).length > 0;
}

/** What a run has done by this time that Raft's guarantees don't allow for, or null if there's nothing. */
export function brokenAssumptionOf(run: Run, time: Microseconds): 'wipe' | 'decide' | 'ruleWasOff' | null {
  const done = run.actions.flatMap(({ at, action }) => (at <= time ? action.type : []));
  const type = (['wipe', 'decide'] as const).find((one) => done.includes(one));
  return type ?? (rulesOffUntil(run, time).length > 0 ? 'ruleWasOff' : null);
}

/**
 * The table as its author typed it, because a run doesn't record which terms and votes were only assumed. Null if the
 * run starts empty, or if the question doesn't apply.
 */
export function startingTableOf(run: AnyRun): LogTable | null {
  const { config, text = '' } = run as Run;
  if (!config.initial || !isAskable(config)) return null;
  const { initial, names, firstIndex = 1 } = config;
  const parsed = parseLesson(text);
  const typed = (parsed.ok ? parsed.value.scenes : []).find(
    ({ table }) => summaryOf(initialStatesOf(table)) === summaryOf(initial),
  );
  if (typed !== undefined) return typed.table;
  const open = initial.map(
    ({ log, commands, committed = 0, leader = false, crashed = false }, i): TableRow => ({
      name: names?.[i] ?? `S${i + 1}`,
      log: log.map((term, at) => ({ term, command: commands?.[at] ?? null })),
      committed,
      leader,
      down: crashed,
    }),
  );
  const assumed = initialStatesOf({ firstIndex, rows: open });
  // A candidate is stored one term early with its own vote, so its term is left open, as are all the votes.
  const rows = open.map((row, i) => {
    const { currentTerm: term, votedFor } = initial[i];
    return term === assumed[i].currentTerm || (votedFor === i + 1 && !row.leader) ? row : { ...row, term };
  });
  return { firstIndex, rows };
}

const summaryOf = (states: readonly InitialServerState[]): string =>
  JSON.stringify(
    states.map(({ currentTerm, votedFor, log, commands, committed = 0, leader = false }) => [
      [currentTerm, votedFor, committed, leader],
      log,
      commands?.map((command) => command && Object.values(command).sort()),
    ]),
  );
