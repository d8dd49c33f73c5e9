/** Facts about one message of the space-time diagram. Times are in microseconds. */
export interface DiagramMessageTextParams {
  /** For answers to clients, whether they are positive; null for requests. */
  readonly positive: boolean | null;
  /** Servers are positive ids, clients negative numbers. */
  readonly from: number;
  readonly to: number;
  readonly start: number;
  /** When it arrived or was lost. */
  readonly end: number;
  readonly fate: 'flying' | 'arrived' | 'waiting' | 'cut' | 'loss' | 'dropped' | 'crashed';
}
