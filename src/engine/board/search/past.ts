/**
 * The part of the safety checks' history that matters for a goal. It distinguishes positions whose servers are
 * identical but where the same move could have different results.
 */
import { type Entry, entryAt, type Log, type ServerId, type Term } from '../../cluster-model';
import type { PropertyId } from '../../invariants';
import { knownAtStart } from '../../invariants/known-at-start';
import type { PuzzleGoal } from '../../scenario-text/scenario-types';
import type { SimulatedCluster, Transition } from '../../sim';

/** Each part is null if the goal does not depend on it. */
export interface Past {
  readonly leaders: readonly { readonly server: ServerId; readonly term: Term }[] | null;
  /** The logs that servers have had after each change in the run, except those that are a prefix of another. */
  readonly logs: readonly Log[] | null;
  /** The last entries that were committed in each term. */
  readonly commits: readonly { readonly entry: Entry; readonly term: Term }[] | null;
  /** The entry that was first applied at each index. */
  readonly applied: readonly Entry[] | null;
  /** The clients' requests and the answers that they received, in order. */
  readonly history: string | null;
}

export function pastAtStart(start: SimulatedCluster, goal: PuzzleGoal): Past {
  const ifFor = <T>(property: PropertyId, part: T) => (goal === 'anything' || goal === property ? part : null);
  const leaders = knownAtStart(start).filter(({ hasLed }) => hasLed);
  return {
    leaders: ifFor('electionSafety', leaders),
    logs: ifFor('logMatching', []),
    commits: ifFor('leaderCompleteness', []),
    applied: ifFor('stateMachineSafety', []),
    history: ifFor('linearizability', ''),
  };
}

const contains = (log: Log, entry: Entry): boolean => entryAt(log, entry.index) === entry;

export function pastAfter(past: Past, { server, before, after, events }: Transition): Past {
  let { leaders, logs, commits, applied, history } = past;
  if (server !== null && before !== null && after !== null) {
    const { log, currentTerm: term, commitIndex } = after;
    if (leaders && after.role === 'leader' && before.role !== 'leader') leaders = [...leaders, { server, term }];
    if (logs && log !== before.log && !logs.some((longer) => contains(longer, log)))
      logs = [...logs.filter((shorter) => !contains(log, shorter)), log];
    const hasLed = before.role === 'leader' || after.role === 'leader';
    const entry = hasLed && commitIndex > before.commitIndex ? entryAt(log, commitIndex) : null;
    if (commits && entry)
      commits = [...commits.filter((one) => one.term !== term || !contains(entry, one.entry)), { entry, term }];
  }
  for (const event of events) {
    if (applied && event.type === 'apply' && event.entry.index > (applied.at(-1)?.index ?? 0))
      applied = [...applied, event.entry];
    if (history === null) continue;
    if (event.type === 'invoke') history += ` ?${event.operation.type === 'put' ? event.operation.value : ''}`;
    if (event.type === 'return') history += ` ${event.serial}=${event.value}`;
  }
  const isSame =
    leaders === past.leaders &&
    logs === past.logs &&
    commits === past.commits &&
    applied === past.applied &&
    history === past.history;
  return isSame ? past : { leaders, logs, commits, applied, history };
}
