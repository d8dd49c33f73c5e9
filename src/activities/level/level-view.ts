import { type BeAServerLevel, USER_PLAYED_SERVER_ID } from '../../content/levels/level-types';
import type { StageView } from '../../picture/stage/stage-view';

const LOG_DECISIONS: BeAServerLevel['decides'] = ['acceptEntries', 'keepEntries', 'commitEntries'];

/** Logs are compared in rows, and elections held in a ring. Until the level is over, the stage decides nothing. */
export function levelView({ decides }: BeAServerLevel, isOver: boolean): StageView {
  const isAboutLogs = decides.some((decision) => LOG_DECISIONS.includes(decision));
  return { arrangement: isAboutLogs ? 'rows' : 'ring', isQuestion: !isOver, you: USER_PLAYED_SERVER_ID };
}
