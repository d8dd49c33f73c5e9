import type { MessageType } from '../engine/raft';
import type { TransitionFacts } from '../engine/trace/explain/transition-fact-types';

export type MessageName = MessageType | 'ClientRequest' | 'ClientResponse';

/** What sentences about a message of Raft can name. */
export interface RaftMessageTextParams {
  readonly from: string;
  readonly to: string;
  readonly term: number;
  /** For answers, whether they mean yes. */
  readonly yes: boolean;
  /** How many entries it carries. */
  readonly count: number;
  /** The last index that it is about; 0 if none. */
  readonly index: number;
}

/** The texts about one rule or event. */
export interface ExplanationTopicTexts {
  /** "Why is S3 leader?" */
  readonly question: (facts: TransitionFacts) => string;
  /** One or two sentences that answer it and name the actor. */
  readonly why: (facts: TransitionFacts) => string;
  /** A step in a chain of causes. */
  readonly step: (facts: TransitionFacts) => string;
}
