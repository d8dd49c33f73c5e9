import type { ServerId } from '../../engine/cluster-model';
import type { AnyTransition, Microseconds, TransitionNumber } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import type { SelectedMessage } from '../useSelectedMessage';

export interface Narrator {
  /**
   * The recent event that's most worth narrating, on one server or, by default, in the whole cluster. Null if there's
   * none.
   */
  headline(trace: Trace, time: Microseconds, server?: ServerId): AnyTransition | null;
  /** Like `headline`, but for playback, so it only returns events that stay on screen long enough to read. */
  news(trace: Trace, time: Microseconds): AnyTransition | null;
  /** Describes one event in a sentence, without the final period. */
  step(trace: Trace, transition: AnyTransition): string;
  /** What a message says, without the final period, and why it was sent or lost. The reason may be empty. */
  message(trace: Trace, message: SelectedMessage): Pick<NarratedEvent, 'question' | 'why'>;
  /** Explains an event. Set `passing` if it's one of many similar events during playback, like those from `news`. */
  explain(trace: Trace, transition: AnyTransition, passing?: boolean): NarratedEvent;
}

/** An event with its reason. */
export interface NarratedEvent {
  readonly question: string;
  readonly why: string;
  /** The section of the Raft paper that states the rule, or null if there's none to cite, as for other protocols. */
  readonly section: string | null;
  /** The topic of a Raft explanation, which is usually the ID of a rule. */
  readonly rule?: string;
  /** The events that led to this one, in order, usually ending with the event itself. */
  readonly steps: readonly NarratedStep[];
}

export interface NarratedStep {
  readonly seq: TransitionNumber;
  readonly at: Microseconds;
  readonly text: string;
}
