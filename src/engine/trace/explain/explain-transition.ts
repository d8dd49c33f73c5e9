/** Explains a transition as facts: its topic, the section of the paper, and the steps that led to it. */
import { RAFT_RULES, type RuleId } from '../../raft';
import {
  cloneRaftCluster,
  type Microseconds,
  type SimulatedCluster,
  type Transition,
  type TransitionNumber,
} from '../../sim';
import { clusterAt } from '../trace-operations';
import type { RaftTrace } from '../trace-types';
import { factsFromEarlierTransitions, transitionsLeadingTo } from './cause-chains';
import type { TransitionCause } from './search-earlier-transitions';
import { type TransitionFacts, transitionFacts } from './transition-facts';
import { type ExplanationTopic, explanationTopicOf } from './transition-topics';

export interface TransitionExplanation {
  readonly seq: TransitionNumber;
  readonly at: Microseconds;
  readonly topic: ExplanationTopic;
  readonly facts: TransitionFacts;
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

/** Topics whose texts contain numbers from the cluster at that time. */
const TOPICS_WITH_COUNTS: ReadonlySet<ExplanationTopic> = new Set([
  'winElection',
  'refusePreVote',
  'commitByCounting',
  'holdBackOldTerm',
  'sendEntries',
  'sendSnapshot',
  'stepBack',
  'jumpBack',
  'beginTransfer',
  'sendTimeoutNow',
  'holdForTransfer',
  'yieldToPriority',
  'nextRound',
  'refuseSecondChange',
]);

/** @param topic defaults to the transition's main topic, such as the most important rule that fired */
export function explainTransition(
  trace: RaftTrace,
  transition: Transition,
  topic = explanationTopicOf(transition),
): TransitionExplanation {
  // Copy the cluster, because the result of `clusterAt` is valid only until the next call, and the steps below call it.
  const cluster = cloneRaftCluster(clusterAt(trace, transition.at));
  const seen = transitionFacts(transition, topic, cluster, trace.run);
  const facts = { ...seen, ...factsFromEarlierTransitions(trace, transition, topic, cluster) };
  const led = transitionsLeadingTo(trace, transition, topic, facts).filter(
    (cause) => cause.transition.seq !== transition.seq || cause.topic !== topic,
  );
  const before = led.flatMap((cause) => stepsOf(cause, trace, cluster));
  const last: ExplanationStep = { seq: transition.seq, at: transition.at, topic, facts };
  const isTimer = transition.kind === 'electionTimeout';
  const steps = [...before, ...(isTimer ? [{ ...last, topic: 'electionTimer' as const }] : []), last];
  return {
    seq: transition.seq,
    at: transition.at,
    topic,
    facts,
    section: topic in RAFT_RULES ? RAFT_RULES[topic as RuleId].section : null,
    rules: transition.rules,
    steps: steps.slice(-STEPS_MAX),
  };
}

/** A single transition as a step. */
export function explanationStepOf(trace: RaftTrace, transition: Transition): ExplanationStep {
  const topic = explanationTopicOf(transition);
  const cluster = TOPICS_WITH_COUNTS.has(topic) ? clusterAt(trace, transition.at) : trace.head;
  return {
    seq: transition.seq,
    at: transition.at,
    topic,
    facts: transitionFacts(transition, topic, cluster, trace.run),
  };
}

/** A transition as steps. A timeout and the election it starts are separate steps. */
function stepsOf(
  { transition, topic }: TransitionCause,
  trace: RaftTrace,
  cluster: SimulatedCluster,
): ExplanationStep[] {
  const { seq, at, kind } = transition;
  const then = TOPICS_WITH_COUNTS.has(topic) ? clusterAt(trace, at) : cluster;
  const step = (about: ExplanationTopic): ExplanationStep => ({
    seq,
    at,
    topic: about,
    facts: transitionFacts(transition, about, then, trace.run),
  });
  return kind === 'electionTimeout' && topic !== 'electionTimer' ? [step('electionTimer'), step(topic)] : [step(topic)];
}
