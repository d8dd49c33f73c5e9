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

/** The texts about one rule or event. */
export interface ExplanationTopicTexts {
  /** The question that the explanation answers, such as "Why is S3 leader?" */
  readonly question: (facts: TransitionFacts) => string;
  /** The answer to `question`. */
  readonly why: (facts: TransitionFacts) => string;
  /** A step in a chain of causes. */
  readonly step: (facts: TransitionFacts) => string;
}
