/** The chapters that the tours replaced. Links and saved lectures name their steps, so they're frozen as data. */
export const FROZEN_CHAPTER_IDS: readonly string[] = [
  'replicated-state',
  'log-replication',
  'majorities',
  'terms-and-roles',
  'leader-election',
  'split-votes',
  'partition',
  'consistency-check',
  'election-timeouts',
  'where-raft-stands',
];

/** Two of the chapters were rewritten once, with new step IDs. These are the steps of their first versions. */
const FIRST_VERSIONS = new Map([
  ['replicated-state', 'alone asks log send safe follow order same crash lead read answer'],
  ['majorities', 'votes stored cut two shared few many crash stuck restart on odd'],
]);

/**
 * The name of the file that holds a frozen chapter's step, or undefined if the chapter isn't frozen.
 *
 * @param hasTime whether an embed's URL names a time instead of a step, which only the first versions offered
 */
export function frozenFileOf(id: string, stepId: string | null, hasTime = false): string | undefined {
  if (!FROZEN_CHAPTER_IDS.includes(id)) return undefined;
  const steps = FIRST_VERSIONS.get(id)?.split(' ');
  return steps && (hasTime || steps.includes(stepId ?? '')) ? `${id}-first` : id;
}

export const isFrozenFile = (name: string): boolean => FROZEN_CHAPTER_IDS.includes(name.replace(/-first$/, ''));
