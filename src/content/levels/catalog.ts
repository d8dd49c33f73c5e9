/** Identifies the levels of "Be a server" without loading them. */

import type { LevelId } from './level-ids';
import { LEVEL_IDS } from './level-ids';
import type { BeAServerLevel } from './level-types';

const PREFIX = 'server-';

/** A level's ID among the challenges, as used in lectures, embeds, and saved progress. */
export const levelChallengeId = (level: LevelId): string => `${PREFIX}${level}`;

/** The level with this challenge ID, or null for any other challenge. */
export const levelIdOfChallenge = (challenge: string): LevelId | null =>
  LEVEL_IDS.find((id) => levelChallengeId(id) === challenge) ?? null;

/** Loads the level with this challenge ID, or returns null if there's none. Rejects if loading fails. */
export async function loadLevel(challenge: string): Promise<BeAServerLevel | null> {
  const id = levelIdOfChallenge(challenge);
  return id === null ? null : (await import('./levels')).findLevel(id);
}
