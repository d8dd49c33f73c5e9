import type { ServerId } from '../../engine/cluster-model';
import type { RaftOptions } from '../../engine/raft';
import {
  type Action,
  type Microseconds,
  type Run,
  simulateRaftRun,
  type Transition,
  withActions,
} from '../../engine/sim';
import type { ClusterAtStep, StepMatcher } from '../chapters';
import { raftGroupClusterAt } from '../chapters/locate-steps';
import { ms } from '../vocabulary';
import type { RunInstant } from './challenge-builders';

export const runStateAt = (run: Run, time: Microseconds): ClusterAtStep => raftGroupClusterAt(run, 1, time);

/** The transitions with after < at <= until. */
export function runTransitionsBetween(run: Run, after: Microseconds, until: Microseconds): Transition[] {
  const found: Transition[] = [];
  simulateRaftRun(run, until, (transition) => {
    if (transition.at > after) found.push(transition);
  });
  return found;
}

/** The first matching transition in a period, or null. */
export function firstMatchingTransition(
  run: Run,
  after: Microseconds,
  until: Microseconds,
  finder: StepMatcher,
): Transition | null {
  let found: Transition | null = null;
  simulateRaftRun(run, until, (transition, cluster) => {
    if (transition.at > after && finder(transition, cluster)) found = transition;
    return found === null;
  });
  return found;
}

/** The clients whose operations succeeded during a period. */
export function clientsAnswered(run: Run, from: Microseconds, until: Microseconds): ReadonlySet<number> {
  const events = runTransitionsBetween(run, from, until).flatMap((transition) => transition.events);
  return new Set(events.flatMap((event) => (event.type === 'return' && event.status === 'ok' ? [event.client] : [])));
}

/** The votes granted to a candidate in a term, including its own. Votes that never reach the candidate count too. */
export function countVotesFor(candidate: ServerId, term: number, transitions: readonly Transition[]): number {
  const givers = transitions
    .filter(({ rules }) => rules.includes('grantVote'))
    .filter(({ after }) => after?.votedFor === candidate && after.currentTerm === term);
  return 1 + new Set(givers.map(({ server }) => server)).size;
}

/** The run with one more action just after `time`, and without any later ones. */
export function raftRunForkedWithAction(run: Run, time: Microseconds, action: Action): RunInstant<Run> {
  return { run: withActions(run, [{ at: time + 1, action, by: 'script' }]), time: time + 1 };
}

/** The run with one more action, keeping all of its existing ones. */
export function withExtraAction(run: Run, time: Microseconds, action: Action): Run {
  const actions = [...run.actions, { at: time, action, by: 'script' as const }].sort((a, b) => a.at - b.at);
  return { ...run, actions };
}

export function withRaftOptions(run: Run, options: Partial<RaftOptions>): Run {
  return { ...run, config: { ...run.config, options: { ...run.config.options, ...options } } };
}

export function serversExcept(count: number, ...without: readonly ServerId[]): ServerId[] {
  return Array.from({ length: count }, (_, i) => i + 1).filter((id) => !without.includes(id));
}

/** The running election timers, earliest first. */
export function runningElectionTimers(instant: ClusterAtStep): { readonly id: ServerId; readonly at: Microseconds }[] {
  return instant.cluster.hosts
    .filter(({ status, electionAt }) => status === 'up' && electionAt < Number.POSITIVE_INFINITY)
    .map(({ id, electionAt }) => ({ id, at: electionAt }))
    .sort((a, b) => a.at - b.at);
}

/**
 * Whether the timers shown predict the winner, meaning that among the servers that can win, its timer expires first by
 * at least 1 ms.
 */
export function timersDecide(instant: ClusterAtStep, able: readonly ServerId[], winner: ServerId | null): boolean {
  const [first, second] = runningElectionTimers(instant).filter(({ id }) => able.includes(id));
  return first?.id === winner && (second === undefined || second.at - first.at >= ms(1));
}
