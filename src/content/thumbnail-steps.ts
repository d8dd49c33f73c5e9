/** The ID of the step that represents each tour and chapter in a link's preview. */
export const THUMBNAIL_STEPS: Readonly<Record<string, string>> = {
  tour: 'committed',
  'tour-2': 'repair',
  'tour-3': 'read',
  'repairing-logs': 'probe',
  'election-restriction': 'wins',
  'earlier-terms': 'c-own',
  'leader-crashes': 'before-done',
  reads: 'log-append',
  snapshots: 'on',
  members: 'jump-ask',
  'staying-calm': 'cut',
  'many-groups': 'beta',
  'slow-disks': 'late',
  'lost-quorum': 'gone',
  'replacing-servers': 'added',
  'what-clients-do': 'twice',
  'cluster-size': 'pair',
  'two-phase-commit': 'crash',
  paxos: 'adopt',
  zab: 'better',
  'viewstamped-replication': 'best',
  'same-trouble': 'taken-over',
};

/** The `TOUR/STEP` that each of these pages opens with. */
export const OPENING_STEPS = { lab: 'tour/split', questions: 'tour/two-leaders' } as const;
