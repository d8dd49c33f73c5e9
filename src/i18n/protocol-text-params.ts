import type { MessageSymbol } from '../engine/cluster-model';

/** What sentences about a step of a protocol can name. Empty if the step has none. */
export interface ProtocolStepTextParams {
  /** The server that acts. */
  readonly s: string;
  /** Who sent the message, and to whom; or where a link begins and ends. */
  readonly from: string;
  readonly to: string;
  /** The value that it is about, such as x=5. */
  readonly value: string;
  /** The value that the message carries, if the server also learned of another. */
  readonly carried: string;
  /** The number of a proposal, an epoch, a view or a transaction. */
  readonly n: string;
  /** A user protocol's own description of the step, or the state that it changed. */
  readonly description: string;
  /** Whether the server will say yes, if somebody has just told it what to say. */
  readonly yes: boolean;
  /** What the coordinator had decided about the transaction before this step: commit, abort, or nothing. */
  readonly decision: string;
  /** All that apply in the step. */
  readonly rules: readonly string[];
}

/** What a sentence about a message can name. */
export interface ProtocolMessageTextParams {
  readonly from: string;
  readonly to: string;
  readonly value: string;
  /** The number of a proposal or an epoch. */
  readonly n: string;
  readonly yes: boolean;
  /** Whom the sender votes for. */
  readonly leader: string;
}

/** What the legend says of a type of message. */
export interface LegendMessageExample {
  readonly type: string;
  readonly mark: MessageSymbol;
  readonly says: string;
}
