import type { ServerId } from '../../engine/cluster-model';
import type { AnyTransition, Microseconds, TransitionNumber } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import type { SelectedMessage } from '../useSelectedMessage';

export interface Narrator {
  /** The latest event worth narrating, of a server or of all; null if there is none. */
  headline(trace: Trace, time: Microseconds, server?: ServerId): AnyTransition | null;
  /** The same during playback, limited to events that stay long enough to be read. */
  news(trace: Trace, time: Microseconds): AnyTransition | null;
  /** One event in a sentence without its full stop. */
  step(trace: Trace, transition: AnyTransition): string;
  /** What a message says, without its full stop, and why it was sent or lost; empty if it is sent all the time. */
  message(trace: Trace, message: SelectedMessage): Pick<NarratedEvent, 'question' | 'why'>;
  /** `passing`: the event is one of many similar ones during playback, as in `news`. */
  explain(trace: Trace, transition: AnyTransition, passing?: boolean): NarratedEvent;
}

/** An event with its reason. */
export interface NarratedEvent {
  readonly question: string;
  readonly why: string;
  /** Where the paper says so; null if no rule applies. */
  readonly section: string | null;
  /** The id of Raft's rule that it cites. */
  readonly rule?: string;
  /** What led to it, in order of time. The last one is the event itself. */
  readonly steps: readonly NarratedStep[];
}

export interface NarratedStep {
  readonly seq: TransitionNumber;
  readonly at: Microseconds;
  readonly text: string;
}
