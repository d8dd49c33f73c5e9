/** The decisive changes of a move. Each gets a moment in which nothing else moves, and one word. */
import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import { type AnyTransition, MILLISECOND, type Microseconds } from '../../../engine/sim';
import {
  commitIndexAdvance,
  leaderSteppedDown,
  truncatedEntriesOf,
  wonElection,
} from '../../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../../engine/trace/frame-at';
import type { ServerView } from '../../../engine/trace/frame-types';
import { transitionsBetween } from '../../../engine/trace/trace-operations';
import type { Trace } from '../../../engine/trace/trace-types';
import { entryAtIndex } from '../../logs/log-lookup';
import type { StagePart, StageView } from '../stage-view';
import { remember } from './remember';

export type BeatKind = 'leads' | 'committed' | 'deleted' | 'refuses' | 'stepsDown';

export interface Beat {
  readonly kind: BeatKind;
  readonly server: ServerId;
  readonly at: Microseconds;
  /** The last entry that was committed. */
  readonly index?: LogIndex;
}

/** Changes that follow each other this closely are seen as one. */
export const SAME_BEAT: Microseconds = 3 * MILLISECOND;

/** What the picture must show for a change to be seen. */
const NEEDS: Readonly<Record<BeatKind, readonly StagePart[]>> = {
  leads: ['roles'],
  committed: ['logs', 'commit'],
  deleted: ['logs'],
  refuses: ['messages'],
  stepsDown: ['roles'],
};

/** The beats after one instant and up to another that a view shows, oldest first. */
export function beatsBetween(
  trace: Trace,
  after: Microseconds,
  until: Microseconds,
  { without = [], focus, isQuestion }: Pick<StageView, 'without' | 'focus' | 'isQuestion'>,
): readonly Beat[] {
  if (isQuestion || !trace.kit.hasRoles || after >= until) return [];
  const all = remember(trace, `beats ${after} ${until}`, () => {
    const { servers } = frameAt(trace, until);
    return transitionsBetween(trace, after, until).flatMap((transition) => {
      const { server, at } = transition;
      return server === null
        ? []
        : changesIn(trace, transition, servers[server - 1]).map((one) => ({ ...one, server, at }));
    });
  });
  // The refusals that follow a win are late votes, or the usual repair of logs.
  const won = all.findLast(({ kind }) => kind === 'leads')?.at ?? Infinity;
  return all.filter(
    ({ kind, server, at, isEmpty }) =>
      !(kind === 'refuses' && at > won) &&
      NEEDS[kind].every((part) => !without.includes(part)) &&
      focus?.servers.includes(server) !== false &&
      !(isEmpty && without.includes('indexes')),
  );
}

type Change = Pick<Beat, 'kind' | 'index'> & { readonly isEmpty?: boolean };

function changesIn({ kit }: Trace, transition: AnyTransition, view: ServerView): Change[] {
  const { kind, after, recorded } = transition;
  if (wonElection(transition)) return [{ kind: 'leads' }];
  const changes: Change[] = [];
  const committed = after?.role === 'leader' || leaderSteppedDown(transition) ? commitIndexAdvance(transition) : null;
  // A leader that steps down for another's term may learn of that one's commits, which are no news.
  if (committed !== null && after?.log !== undefined && after.currentTerm === transition.before?.currentTerm) {
    const isEmpty = entryAtIndex(after.log, committed.to)?.command.type === 'noop';
    changes.push({ kind: 'committed', index: committed.to, isEmpty });
  }
  if (leaderSteppedDown(transition)) changes.push({ kind: 'stepsDown' });
  if (kind !== 'deliver' || recorded) return changes;
  if (truncatedEntriesOf(transition) !== null) changes.push({ kind: 'deleted' });
  const decision = kit.decisionOf?.(transition, view);
  const isRefusal = decision?.answer === 'no' && ['vote', 'append'].includes(decision.question.type);
  return isRefusal && changes.length === 0 ? [{ kind: 'refuses' }] : changes;
}
