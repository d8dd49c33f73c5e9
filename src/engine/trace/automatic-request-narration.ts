/**
 * Automatic client requests come too fast to read. During playback they are narrated as one stream, and other events
 * take precedence.
 */
import { isSetUp, type Microseconds, type Transition } from '../sim';
import { commitIndexAdvance } from './explain/detect-server-changes';
import { TOPIC_HOLD_DURATIONS } from './explain/topic-priorities';
import {
  clientCommandIn,
  concernsManualRequest,
  explanationTopicOf,
  isRoutineTransition,
  mostNotableTransition,
  mostNotableTransitionAt,
} from './explain/transition-topics';
import { transitionsBetween } from './trace-operations';
import type { RaftTrace } from './trace-types';

/** A topic whose duration in `TOPIC_HOLD_DURATIONS` is shorter than this is only a detail of a larger event. */
const MIN_NOTABLE_HOLD: Microseconds = 60_000;

/** How long a notable event stays the caption before background commits are narrated again. */
const NOTABLE_EVENT_HOLD: Microseconds = 800_000;

/**
 * The transition to narrate during playback, or null. A recent commit of automatic requests is narrated only if nothing
 * notable has happened recently.
 */
export function latestNotableEventAt(trace: RaftTrace, time: Microseconds): Transition | null {
  const recent = transitionsBetween(trace, time - NOTABLE_EVENT_HOLD, time);
  const commit = recent.findLast((transition) => isCommitOfAutomaticRequests(trace, transition));
  if (commit === undefined) {
    const found = mostNotableTransitionAt(trace, time);
    return found !== null && isSetUpAt(trace, found) ? null : found;
  }
  return (
    mostNotableTransition(
      recent.filter((transition) => isNews(trace, transition)),
      trace,
    ) ?? commit
  );
}

const isSetUpAt = ({ run }: RaftTrace, { at, action }: Transition): boolean =>
  action !== null && isSetUp(run.actions.findLast((recorded) => recorded.at <= at) ?? {});

/**
 * Whether a leader commits automatic client requests. It's always false with a rule off, because then any commit may
 * matter.
 */
export function isCommitOfAutomaticRequests(trace: RaftTrace, transition: Transition): boolean {
  if (trace.head.options.off.length > 0) return false;
  const isCommit = transition.after?.role === 'leader' && commitIndexAdvance(transition) !== null;
  const isRequest = isRoutineTransition(transition) && clientCommandIn(transition) !== null;
  return isCommit && isRequest && !concernsManualRequest(trace, transition);
}

function isNews(trace: RaftTrace, transition: Transition): boolean {
  if (isRoutineTransition(transition)) return concernsManualRequest(trace, transition);
  if (isSetUpAt(trace, transition)) return false;
  return transition.action !== null || (TOPIC_HOLD_DURATIONS[explanationTopicOf(transition)] ?? 0) >= MIN_NOTABLE_HOLD;
}
