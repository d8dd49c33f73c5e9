/** Facts about one message of the space-time diagram. Times are in microseconds. */
export interface DiagramMessageTextParams {
  /** Whether a reply reports success. Null for a request. */
  readonly positive: boolean | null;
  /** The sender and the receiver. A server's ID is positive, and a client's is negative. */
  readonly from: number;
  readonly to: number;
  readonly start: number;
  /** When the message arrived or was lost. For a message in flight, it's when the message is due to arrive. */
  readonly end: number;
  readonly fate: 'flying' | 'arrived' | 'waiting' | 'cut' | 'loss' | 'dropped' | 'crashed';
}
