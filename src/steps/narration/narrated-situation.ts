import type { MoveOutcome, TalkKind, Word } from '../../engine/board';
import type { ServerId, Term } from '../../engine/cluster-model';
import type { Action, Microseconds, Transition } from '../../engine/sim';
import type { Situation, SituationOf, SituationText, Trouble } from '../../i18n/situation-text-params';
import type { RecentEvent } from './situation';

/** One sentence about a move by hand. */
export type ByHandPart =
  | MoveOutcome
  | SituationOf<'heldBack' | 'splitVote' | 'staleCandidate' | 'sharedTerm' | 'lostCommit'>
  | {
      readonly type: 'talking';
      readonly kind: TalkKind;
      readonly from: ServerId;
      readonly to: ServerId;
      readonly term: Term;
    }
  | { readonly type: 'stands'; readonly server: ServerId; readonly term: Term; readonly isPreVote: boolean }
  | { readonly type: 'uncommitted'; readonly words: readonly Word[] }
  /** The move began by dropping the messages that were in flight between servers. */
  | { readonly type: 'dropped'; readonly count: number }
  | { readonly type: 'noop'; readonly server: ServerId };

export interface ByHand {
  readonly type: 'byHand';
  readonly parts: readonly ByHandPart[];
  /** The event that answers "Why?", with only the rule that matters. */
  readonly transition: Transition | undefined;
}

export interface NarratedSituation extends SituationText {
  readonly situation: Situation | RecentEvent | Trouble | ByHand;
  /** Whether "Why?" can give a general reason, from `ReasonTexts`. */
  readonly hasReason?: boolean;
  /** The time of the event that answers "Why?". */
  readonly decidedAt?: Microseconds | undefined;
  /** The action that the sentence's button performs. */
  readonly remedy?: Action;
  /** The rule that the sentence's link replays the run with. */
  readonly replayWith?: string;
}

/** Shortens a write to `x` to its quoted value, for a picture that shows values without their key. */
export const asWord = (write: string): string => write.replace(/^x←(.*)/s, '“$1”');

export function withWord(situation: Situation): Situation {
  if (situation.type === 'lostWrite')
    return { ...situation, writes: situation.writes.map(asWord), retried: situation.retried.map(asWord) };
  return 'write' in situation && situation.write ? { ...situation, write: asWord(situation.write) } : situation;
}
