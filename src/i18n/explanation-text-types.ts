import type { MessageType } from '../engine/raft';
import type { TransitionFacts } from '../engine/trace/explain/transition-fact-types';

export type MessageName = MessageType | 'ClientRequest' | 'ClientResponse';

/** The parameters for sentences about a Raft message. */
export interface RaftMessageTextParams {
  readonly from: string;
  readonly to: string;
  readonly term: number;
  /** For a reply, whether it says yes. */
  readonly yes: boolean;
  /** How many entries the message carries. */
  readonly count: number;
  /**
   * The last index that an AppendEntries request or a snapshot covers, a reply's matchIndex, or a read index. It's 0
   * for other messages.
   */
  readonly index: number;
}

export type FactSentence = (facts: TransitionFacts) => string;

/** The texts about one rule or event. */
export interface ExplanationTopicTexts {
  /** The question that the explanation answers, such as "Why is S3 leader?" */
  readonly question: FactSentence;
  /** The answer to `question`. */
  readonly why: FactSentence;
  /** A step in a chain of causes. */
  readonly step: FactSentence;
}
