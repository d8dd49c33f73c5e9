import type { Action, Microseconds } from '../../engine/sim';
import type { Situation, SituationText, Trouble } from '../../i18n/situation-text-params';
import type { RecentEvent } from './situation';

export interface NarratedSituation extends SituationText {
  readonly situation: Situation | RecentEvent | Trouble;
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
