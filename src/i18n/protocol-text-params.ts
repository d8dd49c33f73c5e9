import type { MessageSymbol } from '../engine/cluster-model';

/** The parameters for sentences about a step of a protocol. A field is empty if it doesn't apply to the step. */
export interface ProtocolStepTextParams {
  /** The server that acts. */
  readonly s: string;
  /** The message's sender and receiver, or the two ends of a link. */
  readonly from: string;
  readonly to: string;
  /** The value that the step is about, such as x=5. */
  readonly value: string;
  /**
   * The step's own operation, such as the one in its message. It differs from `value` if the server also decides
   * another value in this step.
   */
  readonly carried: string;
  /** The number of a proposal, an epoch, a view or a transaction. */
  readonly n: string;
  /**
   * A user protocol's own description of the step, or the state that it changed. For a client's failed request, it's
   * the value that was chosen instead.
   */
  readonly description: string;
  /** Whether an action has just made the server accept writes again. */
  readonly yes: boolean;
  /** What the coordinator had decided about the transaction before this step: commit, abort, or nothing. */
  readonly decision: string;
  /** All the rules that apply in the step. */
  readonly rules: readonly string[];
}

/** The parameters for sentences about a message. */
export interface ProtocolMessageTextParams {
  readonly from: string;
  readonly to: string;
  readonly value: string;
  /** The number of a proposal, an epoch, or a view. */
  readonly n: string;
  readonly yes: boolean;
  /** Whom the sender votes for. */
  readonly leader: string;
}

/** The legend's entry for a type of message. */
export interface LegendMessageExample {
  readonly type: string;
  readonly mark: MessageSymbol;
  readonly says: string;
}
