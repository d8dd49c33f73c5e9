/** Passed levels are saved along with the challenges' completed tasks. */
import type { ChallengeProgress } from '../challenges';
import { levelChallengeId } from './catalog';
import type { LevelId } from './level-ids';
import { LEVEL_IDS } from './level-ids';

export const passedLevels = ({ tasks }: Pick<ChallengeProgress, 'tasks'>): ReadonlySet<LevelId> =>
  new Set(LEVEL_IDS.filter((id) => tasks[levelChallengeId(id)] !== undefined));
