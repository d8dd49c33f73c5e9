import type { MessageSymbol, ServerId, Term } from '../engine/cluster-model';

interface Leader {
  readonly id: ServerId;
  readonly term: Term;
}

/** What the reader has brought about, by its type. */
interface SituationFacts {
  /** Oldest first. `able`: the one that can commit. */
  twoLeaders: { readonly leaders: readonly Leader[]; readonly able: ServerId | null };
  leaderCutOff: { readonly leader: ServerId };
  tooFewUp: { readonly down: number; readonly all: number };
  noMajority: unknown;
  /** It starts elections, because no leader has told it. */
  removed: { readonly server: ServerId };
  /** `disrupts`: no option keeps its elections from the leader. */
  deaf: { readonly server: ServerId; readonly disrupts: boolean };
  /** `unled`: the end that the leader cannot reach. */
  brokenLink: {
    readonly from: ServerId;
    readonly to: ServerId;
    readonly isOneWay: boolean;
    readonly unled: ServerId | null;
  };
  /** `ahead`: the voters whose logs are more up to date. */
  staleCandidate: { readonly server: ServerId; readonly term: Term; readonly ahead: readonly ServerId[] };
  /** `isOver`: a later term has begun, and `winner` may have won it. */
  splitVote: {
    readonly isOver: boolean;
    readonly term: Term;
    readonly candidates: readonly ServerId[];
    readonly winner: Leader | null;
  };
  /** `again`: the index that it got when its client sent it again. */
  lostWrite: { readonly write: string; readonly by: ServerId; readonly again: number | null };
  lostMessage: { readonly symbol: MessageSymbol; readonly from: ServerId; readonly to: ServerId };
  spare: { readonly server: ServerId };
  joining: { readonly server: ServerId };
  joined: { readonly server: ServerId; readonly members: number };
  left: { readonly server: ServerId; readonly members: number };
}

export type Situation = {
  [Type in keyof SituationFacts]: { readonly type: Type } & SituationFacts[Type];
}[keyof SituationFacts];

/** Its name, which stands out, and what follows from it. */
export type SituationText = readonly [name: string, rest: string];

/** @param isOwn the reader has acted in this run, and does not only watch a scenario */
export type SituationTexts = {
  readonly [Type in keyof SituationFacts]: (facts: SituationFacts[Type], isOwn: boolean) => SituationText;
};

export const situationText = (texts: SituationTexts, situation: Situation, isOwn: boolean): SituationText =>
  texts[situation.type](situation as never, isOwn);

/** How far the reader has come with losing a committed word. From `repair` on, a rule is off, and each is the next move. */
export type Dare =
  | { readonly type: 'open' }
  | { readonly type: 'survived'; readonly word: string; readonly crashes: number; readonly cuts: number }
  | { readonly type: 'repair' }
  | { readonly type: 'crash' | 'write'; readonly server: ServerId }
  | { readonly type: 'stand'; readonly server: ServerId; readonly word: string }
  | { readonly type: 'lost'; readonly word: string; readonly leader: ServerId };

export type DareText = readonly [sentence: string, button?: string];
