export type LevelId = (typeof LEVEL_IDS)[number];

export const LEVEL_IDS = [
  'first-vote',
  'second-candidate',
  'stale-log',
  'missing-entries',
  'conflicting-entries',
  'own-election',
  'commit',
  'figure-8',
  'restart',
  'members',
] as const;
