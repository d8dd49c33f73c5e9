/** Looks back from a transition: its chain of causes, and when something last happened. */
import type { ServerId } from '../../cluster-model';
import type { RuleId } from '../../raft';
import type { Microseconds, Transition } from '../../sim';
import { causalChain, transitionsBetween } from '../trace-operations';
import type { RaftTrace } from '../trace-types';
import { type ExplanationTopic, explanationTopicOf } from './transition-topics';

/** A transition that led to another, and the topic that matters there. */
export interface TransitionCause {
  readonly transition: Transition;
  readonly topic: ExplanationTopic;
}

/** How far to look back for copies of an entry, votes and responses. */
const LOOKBACK: Microseconds = 2_000_000;
/** How far to look back for the start of longer processes. */
const FAR: Microseconds = 20_000_000;

export const asTransitionCause = (transition: Transition): TransitionCause => ({
  transition,
  topic: explanationTopicOf(transition),
});

/**
 * A transition and its recent causes, oldest first, going back at most to a timer or an outside action. It leaves out
 * the disk writes and waits that only delay a message.
 */
export function causeChainOf(trace: RaftTrace, transition: Transition): readonly Transition[] {
  const chain: Transition[] = [];
  for (const cause of causalChain(trace, transition.seq)) {
    if (cause.kind !== 'diskWrite' && cause.kind !== 'wait') chain.unshift(cause);
    if (cause.kind === 'electionTimeout' || cause.kind === 'heartbeatTimeout') break;
  }
  return chain;
}

/** The transitions in the last `lookback` microseconds, up to and including this one. */
export function recentTransitions(trace: RaftTrace, { at }: Transition, lookback = LOOKBACK): readonly Transition[] {
  return transitionsBetween(trace, at - lookback, at);
}

/** The last time one of the rules fired at a server, up to and including a transition, looking back at most `FAR`. */
export function lastRuleFiring(
  trace: RaftTrace,
  transition: Transition,
  server: ServerId | null,
  rules: readonly RuleId[],
): Transition | undefined {
  const fired = (other: Transition) =>
    other.server === server && rules.some((rule) => other.rules.includes(rule)) && other.seq <= transition.seq;
  return (
    recentTransitions(trace, transition).findLast(fired) ?? recentTransitions(trace, transition, FAR).findLast(fired)
  );
}

export const LEADERSHIP_TRANSFER_RULES: readonly RuleId[] = ['yieldToPriority', 'beginTransfer'];

/**
 * The latest transition within `FAR`, up to and including this one, in which the same server fired one of these rules.
 * Returns it as a list of one cause, or null if there's none.
 */
export function findInitiatingTransition(
  trace: RaftTrace,
  transition: Transition,
  rules: readonly RuleId[],
): readonly TransitionCause[] | null {
  const began = lastRuleFiring(trace, transition, transition.server, rules);
  if (began === undefined) return null;
  const topic = rules.find((rule) => began.rules.includes(rule));
  return [{ transition: began, topic: topic ?? explanationTopicOf(began) }];
}
