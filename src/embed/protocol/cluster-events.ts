/** The names of events in the cluster, as hosts receive them: `raft:<kind>`. */
import type { RuleId } from '../../engine/raft';
import { formatLinkTime } from '../../engine/share/link-time-format';
import type { AnyAction, AnyTransition } from '../../engine/sim';
import { earliestDivergenceTime } from '../../engine/sim/divergence-time';
import {
  appendedIndexRange,
  becameLeader,
  commitIndexAdvance,
  leaderSteppedDown,
  truncatedEntriesOf,
} from '../../engine/trace/explain/detect-server-changes';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { EmbedModel } from '../frame/embed-model';

type Kind =
  | 'election'
  | 'vote'
  | 'leader'
  | 'stepDown'
  | 'append'
  | 'reject'
  | 'commit'
  | 'apply'
  | 'truncate'
  | 'crash'
  | 'restart'
  | 'partition'
  | 'repair'
  | 'configuration'
  | 'snapshot'
  | 'violation';

const OF_RULES: readonly (readonly [RuleId, Kind])[] = [
  ['beginElection', 'election'],
  ['electAgain', 'election'],
  ['electAtOnce', 'election'],
  ['grantVote', 'vote'],
  ['failConsistencyCheck', 'reject'],
  ['changeMember', 'configuration'],
  ['beginJoint', 'configuration'],
  ['leaveJoint', 'configuration'],
  ['adoptConfiguration', 'configuration'],
  ['rollBackConfiguration', 'configuration'],
  ['takeSnapshot', 'snapshot'],
  ['installSnapshot', 'snapshot'],
];

const OF_ACTIONS: { readonly [Type in AnyAction['type']]?: Kind } = {
  crash: 'crash',
  restart: 'restart',
  partition: 'partition',
  isolate: 'partition',
  cut: 'partition',
  heal: 'repair',
  rejoin: 'repair',
  repair: 'repair',
};

/** The kinds of event that a transition produces, without duplicates. */
export function clusterEventKinds(transition: AnyTransition): readonly Kind[] {
  const { action, rules, events } = transition;
  const kinds = new Set<Kind>();
  const done = action === null ? undefined : OF_ACTIONS[action.type];
  if (done !== undefined) kinds.add(done);
  for (const [rule, kind] of OF_RULES) if (rules.includes(rule)) kinds.add(kind);
  if (becameLeader(transition)) kinds.add('leader');
  if (leaderSteppedDown(transition)) kinds.add('stepDown');
  if (appendedIndexRange(transition) !== null) kinds.add('append');
  if (truncatedEntriesOf(transition) !== null) kinds.add('truncate');
  if (commitIndexAdvance(transition) !== null) kinds.add('commit');
  if (events.some(({ type }) => type === 'apply')) kinds.add('apply');
  return [...kinds];
}

/** If the time advances by more than this many microseconds at once, it's a jump, and its events aren't reported. */
const JUMP = 5_000_000;

/** The embeds that already report cluster events. */
const reporting = new WeakSet<EmbedModel>();

/** Reports what happens in the cluster from now on. Most hosts never ask for it. */
export function emitClusterEvents(embed: EmbedModel): void {
  if (reporting.has(embed)) return;
  reporting.add(embed);
  const { store } = embed;
  const now = () => ({ time: store.time(), trace: store.getState().session.trace });
  let reported = now();
  const report = () => {
    if (store.goal() !== null) return;
    const seen = reported;
    reported = now();
    const { time, trace } = reported;
    // An action keeps the past that has been reported, but another run has a past of its own.
    const forkedAt = earliestDivergenceTime(seen.trace.run, trace.run);
    const from = forkedAt < time ? time - 1 : Math.min(seen.time, forkedAt - 1);
    if (from === time || time < seen.time || time - seen.time > JUMP) return;
    for (const transition of transitionsBetween(trace, from, time)) {
      const { at, server, after } = transition;
      const fields = { t: Number(formatLinkTime(at)), server, term: after?.currentTerm ?? null };
      for (const kind of clusterEventKinds(transition)) embed.emit(`raft:${kind}`, fields);
    }
  };
  store.subscribeTime(report);
  store.subscribe(report);
}
