import { lazyComponent } from '../../store/loading/lazy-component';

/** The safety properties, with the proof of a violation. */
export const SafetyPane = lazyComponent<object>(
  async () => (await import('../../tools/panels/SafetyPanel')).SafetyPanel,
  ({ children }) => children,
);

export type ChallengePlayerFactory = Awaited<ReturnType<typeof loadChallengePlayer>>;

export type LevelPlayerFactory = Awaited<ReturnType<typeof loadLevelPlayer>>;

/** Runs a level of "Be a server". */
export const loadLevelPlayer = async () => (await import('../../learn/level/level-player')).createLevelPlayer;

/** Runs a challenge. */
export const loadChallengePlayer = async () =>
  (await import('../../learn/challenge/challenge-player')).createChallengePlayer;
