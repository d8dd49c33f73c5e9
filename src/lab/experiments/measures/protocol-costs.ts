/**
 * What a decision costs in each of the four protocols, and how long a crash of the leader or coordinator stops them.
 */

import type { LeaderCrashRun } from '../../../content/protocols/comparison-runs';
import { nextMatchingTransition } from '../../../content/protocols/scenario-plan';
import { type AnyTransition, isServerToServerPacket } from '../../../engine/sim';
import { transitionsBetween } from '../../../engine/trace/trace-operations';
import type { TrialMeasurement } from '../trial-setup';

/**
 * Adds up `worth` over the transitions that a request caused before the crash, leaving out those that timers would have
 * caused anyway.
 */
function count({ trace, moments }: LeaderCrashRun, worth: (step: AnyTransition) => number): TrialMeasurement {
  if (moments === null) return { value: null, at: 0 };
  const { asked, crashed } = moments;
  const led = new Set<number>();
  let value = 0;
  for (const step of transitionsBetween(trace, asked - 1, crashed - 1)) {
    const { seq, cause, kind, at } = step;
    const isTimer = kind === 'electionTimeout' || kind === 'heartbeatTimeout';
    if (at !== asked && (isTimer || !led.has(cause))) continue;
    led.add(seq);
    value += worth(step);
  }
  return { value, at: asked };
}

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

/** Milliseconds from the crash until the next write completes. Its client keeps retrying. */
export function downtimeAfterCrash({ trace, moments }: LeaderCrashRun): TrialMeasurement {
  if (moments === null) return { value: null, at: 0 };
  const { crashed } = moments;
  const done = nextMatchingTransition(trace, crashed, ({ events }) =>
    events.some((event) => event.type === 'return' && event.status === 'ok' && event.serial > 1),
  );
  return { value: done === null ? null : (done.at - crashed) / 1000, at: crashed };
}
