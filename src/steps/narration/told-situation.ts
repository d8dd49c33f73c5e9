import type { Action } from '../../engine/sim';
import type { Situation, SituationText } from '../../i18n/situation-text-params';
import type { RecentEvent } from './situation';

export interface ToldSituation extends SituationText {
  readonly situation: Situation | RecentEvent;
  /** What its button does. */
  readonly remedy?: Action;
}

/** For a picture that shows a written word without its key. */
export const withWord = (situation: Situation): Situation =>
  'write' in situation && situation.write?.startsWith('x←')
    ? { ...situation, write: `“${situation.write.slice('x←'.length)}”` }
    : situation;
