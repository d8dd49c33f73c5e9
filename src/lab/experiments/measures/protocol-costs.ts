/**
 * What a decision costs in each of the four protocols, and how long a crash of the leader or coordinator stops them.
 */

import type { LeaderCrashRun } from '../../../content/protocols/comparison-runs';
import { nextMatchingTransition } from '../../../content/protocols/scenario-plan';
import { type AnyTransition, isServerToServerPacket, limitReachedBy } from '../../../engine/sim';
import { transitionsBetween } from '../../../engine/trace/trace-operations';
import { leaveOut, type TrialMeasurement } from '../trial-setup';

/** Measures a run only if one leader handled the first write undisturbed, and the crash hit that leader. */
function ifUndisturbed(
  { trace, moments }: LeaderCrashRun,
  measure: (steps: readonly AnyTransition[], asked: number, crashed: number) => TrialMeasurement,
): TrialMeasurement {
  if (moments === null) return leaveOut(limitReachedBy(trace.head) ? 'overloaded' : 'unanswered');
  const { asked, crashed, isSameLeader } = moments;
  const steps = transitionsBetween(trace, asked - 1, crashed - 1);
  if (!isSameLeader || steps.some(({ kind }) => kind === 'electionTimeout')) return leaveOut('earlyElection', asked);
  const measured = measure(steps, asked, crashed);
  return limitReachedBy(trace.head) ? leaveOut('overloaded', asked) : measured;
}

/**
 * Adds up `worth` over the transitions that a request caused before the crash, leaving out those that timers would have
 * caused anyway.
 */
const count = (trial: LeaderCrashRun, worth: (step: AnyTransition) => number) =>
  ifUndisturbed(trial, (steps, asked) => {
    const led = new Set<number>();
    const stored = new Set<number | null>();
    let value = 0;
    for (const step of steps) {
      const { seq, cause, kind, at } = step;
      if (at !== asked && (kind === 'heartbeatTimeout' || !led.has(cause))) continue;
      led.add(seq);
      if (kind === 'diskWrite') stored.add(step.server);
      value += worth(step);
    }
    return stored.size < trial.trace.run.config.servers ? leaveOut('followerBehind', asked) : { value, at: asked };
  });

/** Messages between servers for one decision. */
export const messagesPerDecision = (trial: LeaderCrashRun): TrialMeasurement =>
  count(
    trial,
    ({ events }) =>
      events.filter((event) => event.type === 'send' && isServerToServerPacket(event.flight.packet)).length,
  );

/** Writes to disk for one decision, by all servers together. */
export const diskWritesPerDecision = (trial: LeaderCrashRun): TrialMeasurement =>
  count(trial, ({ kind }) => (kind === 'diskWrite' ? 1 : 0));

/** Milliseconds from the crash until the next write completes, or null if its client gives up first. */
export const downtimeAfterCrash = (trial: LeaderCrashRun) =>
  ifUndisturbed(trial, (_steps, _asked, crashed) => {
    const { trace } = trial;
    const isDone = ({ events }: AnyTransition) =>
      events.some((event) => event.type === 'return' && event.status === 'ok' && event.serial > 1);
    const done = nextMatchingTransition(trace, crashed, isDone, trace.run.config.clients.patience);
    return { value: done === null ? null : (done.at - crashed) / 1000, at: crashed };
  });
