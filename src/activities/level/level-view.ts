import { type BeAServerLevel, USER_PLAYED_SERVER_ID } from '../../content/levels/level-types';
import type { StageView } from '../../picture/stage/stage-view';

const LOG_DECISIONS: BeAServerLevel['decides'] = ['acceptEntries', 'keepEntries', 'commitEntries'];

/** Levels about logs use rows, and the others a ring. Until the level is over, the stage gives no answer away. */
export function levelView({ decides }: BeAServerLevel, isOver: boolean): StageView {
  const isAboutLogs = decides.some((decision) => LOG_DECISIONS.includes(decision));
  return { arrangement: isAboutLogs ? 'rows' : 'ring', isQuestion: !isOver, you: USER_PLAYED_SERVER_ID };
}
