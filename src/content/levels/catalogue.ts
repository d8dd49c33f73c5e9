/** The levels of "Be a server" before they are loaded. */

import type { LevelId } from './level-ids';
import { LEVEL_IDS } from './level-ids';
import type { BeAServerLevel } from './level-types';

const PREFIX = 'server-';

/** What a level is called among the challenges: in lectures, embeds and saved progress. */
export const levelChallengeId = (level: LevelId): string => `${PREFIX}${level}`;

/** The level of such a name; null for any other challenge. */
export const levelIdOfChallenge = (challenge: string): LevelId | null =>
  LEVEL_IDS.find((id) => levelChallengeId(id) === challenge) ?? null;

/** Rejects if loading fails. */
export async function loadLevel(challenge: string): Promise<BeAServerLevel | null> {
  const id = levelIdOfChallenge(challenge);
  return id === null ? null : (await import('./levels')).findLevel(id);
}
