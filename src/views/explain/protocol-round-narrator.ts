/** Narrates a run round by round: each event in a sentence, with the events that led to it. */

import type { AnyTransition } from '../../engine/sim';
import { latestRoundEventAt, roundStartAt } from '../../engine/trace/explain/protocol-rounds';
import { faultsBeforeTimeout, findRecoveryFromFault } from '../../engine/trace/explain/timeout-causes';
import { isServerChosenByUser } from '../../engine/trace/explain/transition-fact-types';
import { transitionsAroundCrashes } from '../../engine/trace/explain/transitions-around-crashes';
import { findTransitionBefore, transitionThatSent } from '../../engine/trace/find-transitions';
import { causalChain, clusterAt, transitionAt, transitionByNumber } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { memoize } from '../../engine/utils';
import type { ProtocolTexts } from '../../i18n';
import {
  isNotableTransition,
  messageReasonSentence,
  messageSentence,
  notableTransitionSentence,
  transitionSentence,
} from '../../picture/texts/protocol-sentences';
import type { NarratedStep, Narrator } from './narrator-types';

/** Returns the narrator for these texts, cached so that its identity is stable. */
export const protocolRoundNarrator = memoize(createNarrator);

function createNarrator(texts: ProtocolTexts): Narrator {
  return {
    headline: (trace, time, server) => {
      if (server !== undefined) {
        return findTransitionBefore(
          trace,
          time + 1,
          (step) => isNotableTransition(texts, step) && step.server === server,
        );
      }
      // A failed retry doesn't begin a round, but it's still narrated if the reader pauses on it.
      const here = transitionAt(trace, time);
      if (here?.kind.endsWith('Timeout') && isNotableTransition(texts, here)) return here;
      const latest = latestRoundEventAt(trace, time);
      // The round's event may be the end of a disk write, in which case the step that caused the write explains more.
      return latest && (causalChain(trace, latest.seq).find((step) => isNotableTransition(texts, step)) ?? latest);
    },
    news: roundStartAt,
    step: ({ kit }, transition) => transitionSentence(texts, kit.id, transition).replace(/[.。]$/, ''),
    message: (trace, { message, sentAt, lostIn }) => {
      const says = messageSentence(texts, trace.kit.id, message);
      const reason = lostIn === null ? transitionThatSent(trace, message, sentAt) : transitionByNumber(trace, lostIn);
      const why = reason === null ? null : messageReasonSentence(texts, trace.kit.id, reason);
      // Routine messages, such as heartbeats, get no reason.
      return { question: says.replace(/[.。]$/, ''), why: why ?? '' };
    },
    explain: (trace, transition) => {
      let steps: readonly NarratedStep[] | undefined;
      return {
        question: texts.why,
        why:
          interruptedWriteSentence(texts, trace, transition) ??
          transitionSentence(
            texts,
            trace.kit.id,
            transition,
            isServerChosenByUser(clusterAt(trace, transition.at), transition),
          ),
        section: null,
        // Computed lazily: most readers see only the sentence, and playback has no time to spare.
        get steps() {
          steps ??= stepsTo(texts, trace, transition);
          return steps;
        },
      };
    },
  };
}

/**
 * The sentence for a crash during a disk write, since readers might assume that the write finished. Null for any other
 * event.
 */
function interruptedWriteSentence(texts: ProtocolTexts, trace: Trace, { action, at }: AnyTransition): string | null {
  if (action?.type !== 'crash' || at === 0) return null;
  const { writeDoneAt } = clusterAt(trace, at - 1).hosts[action.server - 1];
  return writeDoneAt > at && Number.isFinite(writeDoneAt) ? texts.crashWhileWriting(action.server) : null;
}

/**
 * The transition that elected the leader that received the chain's request. Null if no leader received a request, or if
 * it was the leader from the start.
 */
function electionOfLeader(trace: Trace, chain: readonly AnyTransition[]): AnyTransition | null {
  const taken = chain.find(({ flight, after }) => flight?.packet.type === 'ClientRequest' && after?.role === 'leader');
  const mark =
    taken &&
    trace.marks.findLast(({ type, server, seq }) => type === 'leader' && server === taken.server && seq < taken.seq);
  return mark ? transitionByNumber(trace, mark.seq) : null;
}

const STEPS_MAX = 10;
/** The extra room, beyond `STEPS_MAX`, for background steps, which aren't causes but explain what the servers knew. */
const BACKGROUND_MAX = 5;
/** The depth of the causal search: enough to reach the crash or request at its root. Most steps are skipped. */
const LINKS_MAX = 200;

/**
 * The steps that explain an event. Besides its chain of causes, they include the failures behind a timeout and their
 * repair, the leader's election, and relevant crashes. Repeated events are listed once.
 */
function stepsTo(texts: ProtocolTexts, trace: Trace, { seq }: AnyTransition): readonly NarratedStep[] {
  const steps = new Map<string, NarratedStep>();
  const add = (step: AnyTransition | null, told?: string) => {
    if (step === null) return;
    const text = interruptedWriteSentence(texts, trace, step) ?? told ?? transitionSentence(texts, trace.kit.id, step);
    if (!steps.has(text)) steps.set(text, { seq: step.seq, at: step.at, text });
  };
  const chain: AnyTransition[] = [];
  for (const step of causalChain(trace, seq, LINKS_MAX)) {
    // Automatic client requests are normally skipped, but this one is the root cause.
    if (step.kind === 'client' && step.events.some(({ type }) => type === 'invoke')) {
      add(step);
      break;
    }
    const text = notableTransitionSentence(texts, trace.kit.id, step);
    if (text === null || steps.has(text)) continue;
    chain.push(step);
    add(step, text);
    for (const silence of faultsBeforeTimeout(trace, step)) {
      add(silence);
      add(findRecoveryFromFault(trace, silence, seq));
    }
    if (steps.size >= STEPS_MAX) break;
  }
  add(electionOfLeader(trace, chain));
  for (const step of transitionsAroundCrashes(trace, chain, (step) => isNotableTransition(texts, step))) add(step);
  return [...steps.values()].slice(0, STEPS_MAX + BACKGROUND_MAX).sort((a, b) => a.seq - b.seq);
}
