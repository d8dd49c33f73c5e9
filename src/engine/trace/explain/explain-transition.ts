/** Explains a transition as facts: its topic, the section of the paper, and the steps that led to it. */
import { RAFT_RULES, type RuleId } from '../../raft';
import type { Microseconds, Transition, TransitionNumber } from '../../sim';
import { clusterAt } from '../trace-operations';
import type { RaftTrace } from '../trace-types';
import { factsFromEarlierTransitions, transitionsLeadingTo } from './cause-chains';
import type { TransitionCause } from './search-earlier-transitions';
import { settingFacts } from './setting-facts';
import { type TransitionFacts, transitionFacts } from './transition-facts';
import { type ExplanationTopic, explanationTopicOf } from './transition-topics';

export interface TransitionExplanation extends ExplanationStep {
  /** The section of the paper, as in `RAFT_RULES`, or null if the topic isn't one of those rules. */
  readonly section: string | null;
  /** All rules that fired, in order. */
  readonly rules: readonly RuleId[];
  /** The steps that led to it, in order of time. The last one is the transition itself. */
  readonly steps: readonly ExplanationStep[];
}

/** A step in a chain of causes. One transition may give two steps. */
interface ExplanationStep {
  readonly seq: TransitionNumber;
  readonly at: Microseconds;
  readonly topic: ExplanationTopic;
  readonly facts: TransitionFacts;
}

const STEPS_MAX = 10;

/** @param topic defaults to the transition's main topic, such as the most important rule that fired */
export function explainTransition(
  trace: RaftTrace,
  transition: Transition,
  topic = explanationTopicOf(transition),
): TransitionExplanation {
  const last = explanationStepOf(trace, transition, topic);
  const earlier = transitionsLeadingTo(trace, transition, topic, last.facts)
    .filter((cause) => cause.transition.seq !== transition.seq || cause.topic !== topic)
    .flatMap(withTimeout);
  const timeout = transition.kind === 'electionTimeout' ? [{ transition, topic: 'electionTimer' as const }] : [];
  const before = [...earlier, ...timeout].slice(1 - STEPS_MAX);
  return {
    ...last,
    section: topic in RAFT_RULES ? RAFT_RULES[topic as RuleId].section : null,
    rules: transition.rules,
    steps: [...before.map((cause) => explanationStepOf(trace, cause.transition, cause.topic)), last],
  };
}

/** A single transition as a step. Its facts come from the cluster at that time, however far the trace has run since. */
export function explanationStepOf(
  trace: RaftTrace,
  transition: Transition,
  topic = explanationTopicOf(transition),
): ExplanationStep {
  const { seq, at } = transition;
  const settings = settingFacts(trace, transition);
  const cluster = clusterAt(trace, at);
  const seen = { ...transitionFacts(transition, topic, cluster, trace.run), ...settings };
  return { seq, at, topic, facts: { ...seen, ...factsFromEarlierTransitions(trace, transition, topic, cluster) } };
}

/** A timeout and the election that it starts are separate steps. */
function withTimeout(cause: TransitionCause): TransitionCause[] {
  const isTimeout = cause.transition.kind === 'electionTimeout' && cause.topic !== 'electionTimer';
  return isTimeout ? [{ ...cause, topic: 'electionTimer' }, cause] : [cause];
}
