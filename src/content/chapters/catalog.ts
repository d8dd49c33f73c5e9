import type { Chapter } from './chapter-types';

/** A chapter's entry in the catalog, which is available before the chapter is loaded. */
export interface ChapterCatalogEntry {
  /** Identifies the chapter in links and texts. */
  readonly id: string;
  /** The IDs of the challenges offered at the last step, when the chapter is read as a whole. */
  readonly challenges?: readonly string[];
  /** Loads the chapter, and rejects if that fails. */
  load(): Promise<{ readonly chapter: Chapter }>;
  /**
   * The ID of the chapter's texts, if it differs from `id`. A rewritten chapter shares its `id` with its released
   * version.
   */
  readonly captions?: string;
  /** Set if the chapter shows several clusters at once, which embeds can't do. */
  readonly together?: true;
  /** The version of the chapter from before it was rewritten, for links that name one of that version's steps. */
  readonly released?: ReleasedChapter;
}

interface ReleasedChapter {
  /** The IDs of the chapter's steps, separated by spaces. */
  readonly steps: string;
  load(): Promise<{ readonly chapter: Chapter }>;
}

/** All chapters in order. Each one is loaded when it is opened. */
export const CHAPTERS: readonly ChapterCatalogEntry[] = [
  {
    id: 'replicated-state',
    load: () => import('./scripts/one-server'),
    captions: 'one-server',
    released: {
      steps: 'alone asks log send safe follow order same crash lead read answer',
      load: () => import('./scripts/replicated-state'),
    },
  },
  {
    id: 'majorities',
    challenges: ['minority-leader'],
    load: () => import('./scripts/two-sides'),
    captions: 'two-sides',
    released: {
      steps: 'votes stored cut two shared few many crash stuck restart on odd',
      load: () => import('./scripts/majorities'),
    },
  },
  { id: 'terms-and-roles', challenges: ['rocket-term'], load: () => import('./scripts/terms-and-roles') },
  { id: 'leader-election', challenges: ['first-candidate'], load: () => import('./scripts/leader-election') },
  { id: 'split-votes', challenges: ['near-tie'], load: () => import('./scripts/split-votes') },
  { id: 'log-replication', challenges: ['whose-answer'], load: () => import('./scripts/log-replication') },
  { id: 'consistency-check', challenges: ['wrong-next-index'], load: () => import('./scripts/consistency-check') },
  { id: 'repairing-logs', challenges: ['possible-followers'], load: () => import('./scripts/repairing-logs') },
  { id: 'election-restriction', challenges: ['short-log'], load: () => import('./scripts/election-restriction') },
  { id: 'earlier-terms', challenges: ['figure-8'], load: () => import('./scripts/earlier-terms') },
  { id: 'partition', challenges: ['healing'], load: () => import('./scripts/partition') },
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
  { id: 'where-raft-stands', challenges: ['deposed-leader'], load: () => import('./scripts/where-raft-stands') },
  // Running a cluster in practice.
  { id: 'slow-disks', challenges: ['slow-heartbeats'], load: () => import('./scripts/slow-disks') },
  { id: 'election-timeouts', challenges: ['go-worldwide'], load: () => import('./scripts/election-timeouts') },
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

/** Finds the chapter whose texts have this ID. */
export function findChapterByTextsId(captions: string): ChapterCatalogEntry | null {
  const entry = CHAPTERS.find((chapter) => chapterTextsId(chapter) === captions);
  if (entry !== undefined) return entry;
  const newer = CHAPTERS.find(({ id, released }) => id === captions && released !== undefined);
  return newer?.released === undefined ? null : { ...newer, load: newer.released.load, captions, released: undefined };
}

export const chapterTextsId = ({ id, captions = id }: Pick<ChapterCatalogEntry, 'id' | 'captions'>): string => captions;

/** The chapter with this id, or its released version if `stepId` is one of that version's steps. */
export function findChapter(id: string, stepId: string | null = null): ChapterCatalogEntry | null {
  const entry = CHAPTERS.find((chapter) => chapter.id === id) ?? null;
  const isReleased = stepId !== null && entry?.released?.steps.split(' ').includes(stepId);
  return isReleased ? findChapterByTextsId(id) : entry;
}
