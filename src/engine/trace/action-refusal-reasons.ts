/**
 * The reasons why an action may be impossible right now. Such an action isn't recorded, and the reader sees the reason.
 */
export const ACTION_REFUSAL_REASONS = [
  'noServer',
  'crashed',
  'notCrashed',
  'paused',
  'notPaused',
  'noTimer',
  'fewTimers',
  'noLink',
  'isolated',
  'notIsolated',
  'cut',
  'notCut',
  'held',
  'notHeld',
  'healed',
  'oneGroup',
  'serverTwice',
  'samePartition',
  'messageGone',
  'messageBehindCut',
  'clientMessage',
  'noClient',
  'notLeader',
  'handingOver',
  'lastServer',
  'sameMembers',
  'oneAtATime',
  'changePending',
  /** The leader is waiting for new servers to catch up, which may never happen. */
  'catchingUp',
  'ownTermFirst',
  'notVoter',
  'noSay',
  'targetDown',
  'leadsAlready',
  'nothingToCompact',
  'tooManyServers',
  'noSite',
  'clientCrashed',
  'clientRuns',
  /** The protocol only supports setting a value. */
  'onlyWrites',
  'outOfRange',
  /** Recordings are read-only. */
  'recorded',
  'noChange',
] as const;

/** Why an action is refused. `actionRefusalTexts` has a sentence for each reason. */
export type ActionRefusalReason = (typeof ACTION_REFUSAL_REASONS)[number];

/** Refuses an action that would change nothing. */
export const refuseUnlessChanged = (now: object, wanted: object): ActionRefusalReason | null =>
  JSON.stringify(sorted(now)) === JSON.stringify(sorted(wanted)) ? 'noChange' : null;

/** Sorts the object's fields by name, so that equal values compare equal. */
function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  return Object.entries(value)
    .map(([key, field]) => [key, sorted(field)])
    .sort();
}
