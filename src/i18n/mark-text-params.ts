import type { ServerId } from '../engine/cluster-model';

/** The facts about a mark that the reader points at, keyed by the type of sentence that describes it. */
interface FactsByType {
  server: {
    readonly id: ServerId;
    /** A running server's state is `plain` if the picture doesn't show roles. */
    readonly state: 'plain' | 'crashed' | 'paused' | 'leader' | 'stranded' | 'candidate' | 'follower' | 'outsider';
  };
  /** `isWon` is true for a leader's crown, and false for a candidate's hollow one. */
  crown: { readonly id: ServerId; readonly isWon: boolean };
  noop: unknown;
  timer: { readonly id: ServerId; readonly milliseconds: number };
  /**
   * `index` is null if the picture doesn't show indexes. `term` is null unless the picture shows terms and another
   * server has a different entry at this index.
   */
  entry: {
    readonly id: ServerId;
    readonly index: number | null;
    readonly term: number | null;
    readonly holders: number;
    readonly all: number;
    readonly state: 'plain' | 'known' | 'unaware' | 'minority' | 'uncounted';
  };
  /** `original` is the index of the first copy, or null if indexes are hidden. */
  retry: { readonly original: number | null; readonly isSkipped: boolean };
  entries: { readonly from: number; readonly to: number };
  snapshot: { readonly id: ServerId; readonly index: number };
  values: { readonly id: ServerId };
  tally: { readonly id: ServerId; readonly isVotes: boolean; readonly yes: number; readonly all: number };
  strip: unknown;
  cut: { readonly sides: readonly (readonly ServerId[])[] };
  link: { readonly from: ServerId; readonly to: ServerId };
  client: { readonly open: readonly string[] };
}

export type MarkFacts = { [Type in keyof FactsByType]: { readonly type: Type } & FactsByType[Type] }[keyof FactsByType];

export type MarkTexts = { readonly [Type in keyof FactsByType]: (facts: FactsByType[Type]) => string };
