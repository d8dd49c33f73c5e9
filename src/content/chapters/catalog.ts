import type { Chapter } from './chapter-types';

/** A chapter's entry in the catalog, which is available before the chapter is loaded. */
export interface ChapterCatalogEntry {
  /** Identifies the chapter in links and texts. */
  readonly id: string;
  /** The IDs of the challenges offered at the last step, when the chapter is read as a whole. */
  readonly challenges?: readonly string[];
  /** Loads the chapter, and rejects if that fails. */
  load(): Promise<{ readonly chapter: Chapter }>;
  /** Set if the chapter shows several clusters at once, which embeds can't do. */
  readonly together?: true;
}

/** All chapters in order. Each one is loaded when it is opened. */
export const CHAPTERS: readonly ChapterCatalogEntry[] = [
  { id: 'repairing-logs', challenges: ['possible-followers'], load: () => import('./scripts/repairing-logs') },
  { id: 'election-restriction', challenges: ['short-log'], load: () => import('./scripts/election-restriction') },
  { id: 'earlier-terms', challenges: ['figure-8'], load: () => import('./scripts/earlier-terms') },
  { id: 'leader-crashes', challenges: ['twice'], load: () => import('./scripts/leader-crashes') },
  { id: 'reads', challenges: ['stale-read'], load: () => import('./scripts/reads') },
  { id: 'snapshots', challenges: ['snapshot-gap'], load: () => import('./scripts/snapshots') },
  { id: 'members', challenges: ['joint-majority'], load: () => import('./scripts/members') },
  {
    id: 'staying-calm',
    challenges: ['minority-leader', 'rocket-term', 'half-deaf'],
    load: () => import('./scripts/staying-calm'),
  },
  { id: 'many-groups', challenges: ['many-groups'], load: () => import('./scripts/many-groups') },
  // Running a cluster in practice.
  { id: 'slow-disks', challenges: ['slow-heartbeats'], load: () => import('./scripts/slow-disks') },
  { id: 'lost-quorum', challenges: ['everybody-off'], load: () => import('./scripts/lost-quorum') },
  { id: 'replacing-servers', challenges: ['leaving-early'], load: () => import('./scripts/replacing-servers') },
  { id: 'what-clients-do', challenges: ['repeated-network'], load: () => import('./scripts/what-clients-do') },
  { id: 'cluster-size', challenges: ['forgotten-vote'], load: () => import('./scripts/cluster-size') },
  // Other protocols.
  {
    id: 'two-phase-commit',
    challenges: ['all-or-none', 'who-waits', 'back-again', 'three-writes'],
    load: () => import('./scripts/two-phase-commit'),
  },
  {
    id: 'paxos',
    challenges: ['who-promises', 'which-value', 'close-race', 'what-is-kept'],
    load: () => import('./scripts/paxos'),
  },
  {
    id: 'zab',
    challenges: ['who-leads', 'last-words', 'what-is-cut', 'which-number'],
    load: () => import('./scripts/zab'),
  },
  {
    id: 'viewstamped-replication',
    challenges: ['next-in-line', 'half-sent', 'all-at-once'],
    load: () => import('./scripts/viewstamped-replication'),
  },
  {
    id: 'same-trouble',
    challenges: ['what-is-kept'],
    load: () => import('./scripts/same-trouble'),
    together: true,
  },
];

export const findChapter = (id: string): ChapterCatalogEntry | null =>
  CHAPTERS.find((chapter) => chapter.id === id) ?? null;
