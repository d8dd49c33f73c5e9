/** Narrates each event of a run with the rule behind it. */

import type { LogIndex } from '../../engine/cluster-model';
import { type Message, responseSuccessOrNull } from '../../engine/raft';
import type { TransitionNumber } from '../../engine/sim';
import { isCommitOfAutomaticRequests, latestNotableEventAt } from '../../engine/trace/automatic-request-narration';
import {
  explainTransition,
  explanationStepOf,
  type TransitionExplanation,
} from '../../engine/trace/explain/explain-transition';
import { mostNotableTransitionAt } from '../../engine/trace/explain/transition-topics';
import { transitionThatSent } from '../../engine/trace/find-transitions';
import { transitionByNumber } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import { memoize } from '../../engine/utils';
import { type ExplanationTexts, type RaftMessageTextParams, serverName, topicTextsOf } from '../../i18n';
import type { Narrator } from '../explain/narrator-types';

function factsOfMessage(message: Message): RaftMessageTextParams {
  const { from, to, term } = message;
  const count = message.type === 'AppendEntries' ? message.entries.length : 0;
  return {
    from: serverName(from),
    to: serverName(to),
    term,
    yes: responseSuccessOrNull(message) ?? true,
    count,
    index: lastIndexIn(message) + count,
  };
}

function lastIndexIn(message: Message): LogIndex {
  if ('matchIndex' in message) return message.matchIndex;
  if ('lastIncludedIndex' in message) return message.lastIncludedIndex;
  if ('readIndex' in message) return message.readIndex;
  return 'prevLogIndex' in message ? message.prevLogIndex : 0;
}

/** Returns the narrator for these texts, cached so that its identity is stable. */
export const raftRuleNarrator = memoize(createNarrator);

function createNarrator(why: ExplanationTexts): Narrator {
  const textOf = ({ topic, facts }: Pick<TransitionExplanation, 'topic' | 'facts'>) =>
    topicTextsOf(why, topic).step(facts);
  // The headline and the event list ask for the same steps on every frame, and each step replays part of the run.
  const stepTexts = new WeakMap<Trace, Map<TransitionNumber, string>>();
  return {
    headline: (trace, time, server) => mostNotableTransitionAt(trace as RaftTrace, time, server),
    news: (trace, time) => latestNotableEventAt(trace as RaftTrace, time),
    step: (trace, transition) => {
      const known = stepTexts.get(trace) ?? new Map<TransitionNumber, string>();
      const text = known.get(transition.seq) ?? textOf(explanationStepOf(trace as RaftTrace, transition as never));
      stepTexts.set(trace, known.set(transition.seq, text));
      return text;
    },
    message: (trace, { message, sentAt, lostIn }) => {
      const sent = message as Message;
      const reason = lostIn === null ? transitionThatSent(trace, message, sentAt) : transitionByNumber(trace, lostIn);
      const told = reason === null ? null : explainTransition(trace as RaftTrace, reason as never);
      return {
        question: why.messages[sent.type](factsOfMessage(sent) as never),
        why: told === null ? '' : topicTextsOf(why, told.topic).why(told.facts),
      };
    },
    explain: (trace, transition, passing = false) => {
      const { topic, facts, section, steps } = explainTransition(trace as RaftTrace, transition as never);
      const about = topicTextsOf(why, topic);
      const isMany = passing && isCommitOfAutomaticRequests(trace as RaftTrace, transition as never);
      return {
        question: isMany ? why.pane.quietQuestion : about.question(facts),
        why: isMany ? why.pane.stream(facts) : about.why(facts),
        section: isMany ? null : section,
        rule: topic,
        steps: steps.map((step) => ({ seq: step.seq, at: step.at, text: textOf(step) })),
      };
    },
  };
}
