/**
 * Finds the state changes that get a short label during an animation. A decisive change, such as an election win or a
 * commit, can also get a pause. If no decisive log change is labeled, a lesser one can be, so that the animation still
 * shows what just happened.
 */
import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import { type AnyTransition, MILLISECOND, type Microseconds } from '../../../engine/sim';
import {
  appendedIndexRange,
  commitIndexAdvance,
  hasNewSnapshot,
  leaderSteppedDown,
  startedElection,
  truncatedEntriesOf,
  wonElection,
} from '../../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../../engine/trace/frame-at';
import type { ServerView } from '../../../engine/trace/frame-types';
import { transitionsBetween } from '../../../engine/trace/trace-operations';
import type { Trace } from '../../../engine/trace/trace-types';
import { entryAtIndex } from '../../logs/log-lookup';
import { lookOf } from '../looks';
import { isAboutPointers, type StagePart, type StageView } from '../stage-view';
import { remember } from './remember';

const DECISIVE = ['leads', 'committed', 'deleted', 'refuses', 'stepsDown'] as const;
/** Lesser log changes, in priority order. An animation labels only the highest-priority kind that occurs. */
const LESSER_IN_LOG = ['compacted', 'copied', 'appended', 'learned'] as const;

export type ChangeKind = (typeof DECISIVE | typeof LESSER_IN_LOG)[number] | 'crashes' | 'restarts' | 'timesOut';

const isAmong = (kinds: readonly ChangeKind[]) => (change: Pick<LabeledChange, 'kind'>) => kinds.includes(change.kind);

export const isDecisive = isAmong(DECISIVE);
export const isInLog = isAmong(['committed', 'deleted', ...LESSER_IN_LOG]);

export interface LabeledChange {
  readonly kind: ChangeKind;
  readonly server: ServerId;
  readonly at: Microseconds;
  /** The index of the last log entry affected. */
  readonly index?: LogIndex;
}

/** Changes this close together are treated as one event. */
export const SAME_EVENT: Microseconds = 3 * MILLISECOND;

/** How long an event's label stays visible outside of lesson steps. A rejection's label always has this limit. */
export const EVENT_LABEL_DURATION: Microseconds = 60 * MILLISECOND;

/** For each kind of change, the parts of the picture that must be visible to show it. */
const NEEDS: Readonly<Record<ChangeKind, readonly StagePart[]>> = {
  leads: ['roles'],
  committed: ['logs', 'commit'],
  deleted: ['logs'],
  refuses: ['messages'],
  stepsDown: ['roles'],
  compacted: ['logs'],
  copied: ['logs'],
  appended: ['logs'],
  learned: ['logs', 'commit'],
  crashes: [],
  restarts: [],
  timesOut: ['roles'],
};

/** The state changes between two times that this view labels, oldest first. */
export function labeledChangesBetween(
  trace: Trace,
  after: Microseconds,
  until: Microseconds,
  view: Partial<StageView>,
): readonly LabeledChange[] {
  const { without = [], focus, subject = {} } = view;
  const { hidesAnswers, isQuiet } = lookOf(view);
  if (hidesAnswers || !trace.kit.hasRoles || after >= until) return [];
  const all = remember(trace, `changes ${after} ${until}`, () => {
    const { servers } = frameAt(trace, until);
    return transitionsBetween(trace, after, until).flatMap((transition) => {
      const { server, at } = transition;
      return server === null
        ? []
        : changesIn(trace, transition, servers[server - 1]).map((one) => ({ ...one, server, at }));
    });
  });
  // Rejections after an election win are just late vote responses or routine log repair.
  const won = all.findLast(({ kind }) => kind === 'leads')?.at ?? Infinity;
  // A failed consistency check that the same step repairs matters only if the step is about backing up.
  const isRepaired = (server: ServerId, at: Microseconds) =>
    all.some((one) => one.server === server && one.at > at && (one.kind === 'copied' || one.kind === 'deleted'));
  // A winner's no-op would take attention from its election, unless the caption is about that entry.
  const isNamed = (index = 0) => subject.cells?.some(({ from, to }) => from <= index && index <= to);
  const seen = all.filter(
    ({ kind, server, at, index, isEmpty, isMismatch }) =>
      !(isEmpty && at >= won && !isNamed(index)) &&
      !(isMismatch && !isAboutPointers(view) && isRepaired(server, at)) &&
      !(kind === 'refuses' && at > won) &&
      !(kind === 'timesOut' && won < Infinity) &&
      NEEDS[kind].every((part) => !without.includes(part)) &&
      focus?.servers.includes(server) !== false &&
      // A zoomed-in view that hides roles has no room for a label next to the server.
      (!focus || isInLog({ kind }) || !without.includes('roles')) &&
      !(isEmpty && without.includes('indexes')),
  );
  const about = [...(subject.servers ?? []), ...(subject.cells ?? []).flatMap(({ servers }) => servers)];
  const told = seen.filter((change) => {
    if (about.includes(change.server)) return true;
    if (isQuiet && change.kind === 'refuses') return false;
    return about.length === 0 || (isInLog(change) ? isDecisive(change) : !(isQuiet && change.kind === 'timesOut'));
  });
  const named = told.some((change) => isDecisive(change) && isInLog(change))
    ? undefined
    : LESSER_IN_LOG.find((kind) => told.some((change) => change.kind === kind));
  const isLatest = (change: LabeledChange) =>
    told.findLast(
      (one) => one.server === change.server && (isInLog(change) ? one.kind === change.kind : !isInLog(one)),
    ) === change;
  return told.filter(
    (change) => isDecisive(change) || ((!isInLog(change) || change.kind === named) && isLatest(change)),
  );
}

type Change = Pick<LabeledChange, 'kind' | 'index'> & { readonly isEmpty?: boolean; readonly isMismatch?: boolean };

function changesIn(trace: Trace, transition: AnyTransition, view: ServerView): Change[] {
  const decisive = decisiveChangesIn(trace, transition, view);
  return decisive.length > 0 ? decisive : lesserChangesIn(transition);
}

function lesserChangesIn(transition: AnyTransition): Change[] {
  const { before, after } = transition;
  if (before === null || after === null) return [];
  const isDown = after.status === 'crashed';
  if (isDown !== (before.status === 'crashed')) return [{ kind: isDown ? 'crashes' : 'restarts' }];
  if (startedElection(transition)) return transition.kind === 'deliver' ? [] : [{ kind: 'timesOut' }];
  if (hasNewSnapshot(transition)) return [{ kind: 'compacted', index: after.snapshot?.last.index }];
  const index = appendedIndexRange(transition)?.to;
  const isEmpty = after.log?.command.type === 'noop';
  if (index !== undefined) return [{ kind: after.role === 'leader' ? 'appended' : 'copied', index, isEmpty }];
  const learned = commitIndexAdvance(transition);
  return learned === null ? [] : [{ kind: 'learned', index: learned.to }];
}

function decisiveChangesIn({ kit }: Trace, transition: AnyTransition, view: ServerView): Change[] {
  const { kind, after, recorded } = transition;
  if (wonElection(transition)) return [{ kind: 'leads' }];
  const changes: Change[] = [];
  const committed = after?.role === 'leader' || leaderSteppedDown(transition) ? commitIndexAdvance(transition) : null;
  // A leader that steps down for a newer term may learn of the new leader's commits. Those don't get a label.
  if (committed !== null && after?.log !== undefined && after.currentTerm === transition.before?.currentTerm) {
    const isEmpty = entryAtIndex(after.log, committed.to)?.command.type === 'noop';
    changes.push({ kind: 'committed', index: committed.to, isEmpty });
  }
  if (leaderSteppedDown(transition)) changes.push({ kind: 'stepsDown' });
  if (kind !== 'deliver' || recorded) return changes;
  if (truncatedEntriesOf(transition) !== null) changes.push({ kind: 'deleted' });
  const decision = kit.decisionOf?.(transition, view);
  const isRefusal = decision?.answer === 'no' && ['vote', 'append'].includes(decision.question.type);
  const isIgnored = transition.rules.includes('ignoreWhileLed');
  return isRefusal && !isIgnored && changes.length === 0
    ? [{ kind: 'refuses', isMismatch: decision.evidence?.type === 'slot' }]
    : changes;
}
