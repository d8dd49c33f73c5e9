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
