/** What a check can see besides the server. */

import type { GlobalPropertyChecker } from './global-safety-checks';
import { intField, type JsonLine, stringField, type ViolationReporter } from './trace-line-fields';
import { highestTracedValueOnQuorum, isQuorum, type TracedConfig } from './traced-config';
import { type TracedLog, tracedEntryAt } from './traced-log-tree';
import type { TracedInput, TracedServer } from './traced-server';
import type { TracedState } from './traced-state';

export interface TraceCheckContext {
  readonly features: JsonLine;
  /** The time of the current line, in milliseconds. */
  readonly time: number;
  /** The range of election timeouts in milliseconds, if the header has it. */
  readonly timeout: { readonly min: number; readonly max: number } | null;
  readonly history: GlobalPropertyChecker;
  /** Whether the log on the given server's disk begins with all of `log`. */
  holds(id: string, log: TracedLog): boolean;
  readonly report: ViolationReporter;
}

export const isInputMessageOfType = (input: TracedInput, ...types: string[]): boolean =>
  input.message !== null && types.includes(stringField(input.message, 'type'));

/** Whether the input is a message of the server's current term. */
export const isCurrentTermMessage = ({ message }: TracedInput, { term }: TracedState): boolean =>
  message !== null && intField(message, 'term') === term;

/**
 * Whether the server had heard from its term's leader recently enough to ignore vote requests (D§4.2.3). False if the
 * trace doesn't give the election timeout.
 */
export function heardLeaderRecently(
  { memory: { heard } }: TracedServer,
  { before, time }: TracedInput,
  { timeout }: TraceCheckContext,
): boolean {
  if (timeout === null || heard === null || heard.term !== before.term) return false;
  return isWithin(time, heard.time, timeout.min);
}

/**
 * Whether a quorum has answered a round of heartbeats that this leader started within the minimum election timeout
 * (D§6.2). False if the trace doesn't give the election timeout.
 */
export function heardFromQuorum(
  { id, memory }: TracedServer,
  config: TracedConfig,
  { time, timeout }: TraceCheckContext,
): boolean {
  if (timeout === null) return false;
  const lately = (other: string): boolean => {
    const round = memory.answered.get(other)?.round ?? NEVER;
    return other === id || isWithin(time, round, timeout.min);
  };
  return isQuorum(config, lately);
}

/**
 * Whether the server was allowed to ignore vote requests when this input arrived (D§4.2.3). That takes one of these
 * within the minimum election timeout: hearing from a leader, restarting, being elected, or hearing from a quorum as
 * the leader. True if the trace doesn't give the election timeout.
 */
export function mayIgnoreVoteRequests(
  { id, memory }: TracedServer,
  { before, time }: TracedInput,
  { timeout }: TraceCheckContext,
): boolean {
  if (timeout === null) return true;
  const { heard, since, elected, answered } = memory;
  const held = [heard?.time ?? NEVER, since, elected];
  if (before.role === 'leader') {
    const heardOf = (other: string) =>
      other === id ? Number.POSITIVE_INFINITY : (answered.get(other)?.heard ?? NEVER);
    held.push(highestTracedValueOnQuorum(before.log.config, heardOf));
  }
  return held.some((moment) => isWithin(time, moment, timeout.min));
}

const NEVER = Number.NEGATIVE_INFINITY;

/** The configuration before the current one, or the current one if it is the first. */
export function previousTracedConfig(log: TracedLog): TracedConfig {
  const entry = tracedEntryAt(log, log.configIndex);
  return entry === null || entry.parent === null || entry.index === 0 ? log.config : entry.parent.config;
}

/** Allows for rounding errors, because times are sums of fractions. */
const isWithin = (time: number, since: number, length: number): boolean => time - since < length - 1e-6;
