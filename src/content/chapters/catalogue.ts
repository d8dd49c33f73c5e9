import type { Chapter } from './chapter-types';

/** A chapter before it is loaded. */
export interface ChapterCatalogueEntry {
  /** Identifies the chapter in links and texts. */
  readonly id: string;
  /** The id of the challenge that follows the chapter, if it has taught enough for one. */
  readonly challenge?: string;
  /** Rejects if loading fails. */
  load(): Promise<{ readonly chapter: Chapter }>;
  /** The id of its texts, if it differs from `id`: a rewritten chapter and its released version share `id`. */
  readonly captions?: string;
  /** It shows several clusters at once, which embeds cannot. */
  readonly together?: true;
  /** The chapter as it was released, for addresses that name one of its steps. */
  readonly released?: ReleasedChapter;
}

interface ReleasedChapter {
  /** The ids of its steps, separated by spaces. */
  readonly steps: string;
  load(): Promise<{ readonly chapter: Chapter }>;
}

/** All chapters in order. Each one is loaded when it is opened. */
export const CHAPTERS: readonly ChapterCatalogueEntry[] = [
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
    challenge: 'minority-leader',
    load: () => import('./scripts/two-sides'),
    captions: 'two-sides',
    released: {
      steps: 'votes stored cut two shared few many crash stuck restart on odd',
      load: () => import('./scripts/majorities'),
    },
  },
  { id: 'terms-and-roles', challenge: 'rocket-term', load: () => import('./scripts/terms-and-roles') },
  { id: 'leader-election', challenge: 'first-candidate', load: () => import('./scripts/leader-election') },
  { id: 'split-votes', challenge: 'near-tie', load: () => import('./scripts/split-votes') },
  { id: 'log-replication', challenge: 'whose-answer', load: () => import('./scripts/log-replication') },
  { id: 'consistency-check', challenge: 'wrong-next-index', load: () => import('./scripts/consistency-check') },
  { id: 'repairing-logs', challenge: 'possible-followers', load: () => import('./scripts/repairing-logs') },
  { id: 'election-restriction', challenge: 'short-log', load: () => import('./scripts/election-restriction') },
  { id: 'earlier-terms', challenge: 'figure-8', load: () => import('./scripts/earlier-terms') },
  { id: 'partition', challenge: 'healing', load: () => import('./scripts/partition') },
  { id: 'leader-crashes', challenge: 'twice', load: () => import('./scripts/leader-crashes') },
  { id: 'reads', challenge: 'stale-read', load: () => import('./scripts/reads') },
  { id: 'snapshots', challenge: 'snapshot-gap', load: () => import('./scripts/snapshots') },
  { id: 'members', challenge: 'joint-majority', load: () => import('./scripts/members') },
  { id: 'staying-calm', challenge: 'half-deaf', load: () => import('./scripts/staying-calm') },
  { id: 'many-groups', challenge: 'many-groups', load: () => import('./scripts/many-groups') },
  { id: 'where-raft-stands', challenge: 'deposed-leader', load: () => import('./scripts/where-raft-stands') },
  // Practice.
  { id: 'slow-disks', challenge: 'slow-heartbeats', load: () => import('./scripts/slow-disks') },
  { id: 'election-timeouts', challenge: 'go-worldwide', load: () => import('./scripts/election-timeouts') },
  { id: 'lost-quorum', challenge: 'everybody-off', load: () => import('./scripts/lost-quorum') },
  { id: 'replacing-servers', challenge: 'leaving-early', load: () => import('./scripts/replacing-servers') },
  { id: 'what-clients-do', challenge: 'repeated-network', load: () => import('./scripts/what-clients-do') },
  { id: 'cluster-size', challenge: 'forgotten-vote', load: () => import('./scripts/cluster-size') },
  // Other protocols.
  { id: 'two-phase-commit', challenge: 'who-waits', load: () => import('./scripts/two-phase-commit') },
  { id: 'paxos', challenge: 'which-value', load: () => import('./scripts/paxos') },
  { id: 'zab', challenge: 'last-words', load: () => import('./scripts/zab') },
  { id: 'viewstamped-replication', challenge: 'next-in-line', load: () => import('./scripts/viewstamped-replication') },
  {
    id: 'same-trouble',
    challenge: 'what-is-kept',
    load: () => import('./scripts/same-trouble'),
    together: true,
  },
];

/** The chapter with these texts. */
export function findChapterByTextsId(captions: string): ChapterCatalogueEntry | null {
  const entry = CHAPTERS.find((chapter) => chapterTextsId(chapter) === captions);
  if (entry !== undefined) return entry;
  const newer = CHAPTERS.find(({ id, released }) => id === captions && released !== undefined);
  return newer?.released === undefined ? null : { ...newer, load: newer.released.load, captions, released: undefined };
}

/** The name of a chapter's texts. */
export const chapterTextsId = ({ id, captions = id }: Pick<ChapterCatalogueEntry, 'id' | 'captions'>): string =>
  captions;

/** The chapter with this id, or its released version if `stepId` is one of that version's steps. */
export function findChapter(id: string, stepId: string | null = null): ChapterCatalogueEntry | null {
  const entry = CHAPTERS.find((chapter) => chapter.id === id) ?? null;
  const isReleased = stepId !== null && entry?.released?.steps.split(' ').includes(stepId);
  return isReleased ? findChapterByTextsId(id) : entry;
}
