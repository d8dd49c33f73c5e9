/** The core of Raft by topic: what to read and to answer. */
import { CHAPTERS } from './chapters/catalogue';
import { LEVEL_IDS, type LevelId } from './levels/level-ids';
import { type ChapterCueRef, chapterCueRef } from './questions/faq-types';

export interface CoreTopic {
  readonly id: 'majorities' | 'elections' | 'logs' | 'safety' | 'partitions';
  readonly chapters: readonly string[];
  /** The challenges that need no more than the core in any variant, and no luck, each with the step that teaches it. */
  readonly challenges: Readonly<Record<string, ChapterCueRef>>;
  /** How many questions a test has on it. */
  readonly questions: number;
}

export const CORE_TOPICS: readonly CoreTopic[] = [
  {
    id: 'majorities',
    chapters: ['replicated-state', 'majorities'],
    challenges: { 'four-or-five': chapterCueRef('majorities', 'odds') },
    questions: 1,
  },
  {
    id: 'elections',
    chapters: ['terms-and-roles', 'leader-election', 'split-votes'],
    challenges: {
      'first-candidate': chapterCueRef('leader-election', 'timers'),
      'forgotten-vote': chapterCueRef('leader-election', 'disk'),
    },
    questions: 2,
  },
  {
    id: 'logs',
    chapters: ['log-replication', 'consistency-check', 'repairing-logs'],
    challenges: {
      'whose-answer': chapterCueRef('log-replication', 'commit'),
      'legal-logs': chapterCueRef('consistency-check', 'refuse'),
      'wrong-next-index': chapterCueRef('consistency-check', 'step'),
      'possible-followers': chapterCueRef('consistency-check', 'matching'),
      'repeated-network': chapterCueRef('repairing-logs', 'agreed'),
    },
    questions: 3,
  },
  {
    id: 'safety',
    chapters: ['election-restriction', 'earlier-terms'],
    challenges: {
      'short-log': chapterCueRef('election-restriction', 'refuse'),
      'figure-8': chapterCueRef('earlier-terms', 'c-held'),
      'silent-leader': chapterCueRef('earlier-terms', 'e'),
      'safe-to-apply': chapterCueRef('earlier-terms', 'd'),
      'lost-tail': chapterCueRef('log-replication', 'disk'),
    },
    questions: 3,
  },
  {
    id: 'partitions',
    chapters: ['partition'],
    challenges: {
      healing: chapterCueRef('partition', 'gone'),
      'deposed-leader': chapterCueRef('partition', 'down'),
    },
    questions: 1,
  },
];

export const CORE_CHALLENGE_IDS: readonly string[] = CORE_TOPICS.flatMap(({ challenges }) => Object.keys(challenges));

export const coreTopicOf = (challenge: string): CoreTopic | undefined =>
  CORE_TOPICS.find(({ challenges }) => challenge in challenges);

/** The chapter after which each level of "Be a server" can be played. */
const LEVEL_CHAPTERS: Readonly<Record<LevelId, string>> = {
  'first-vote': 'leader-election',
  'own-election': 'leader-election',
  restart: 'leader-election',
  'second-candidate': 'split-votes',
  commit: 'log-replication',
  'missing-entries': 'consistency-check',
  'conflicting-entries': 'repairing-logs',
  'stale-log': 'election-restriction',
  'figure-8': 'earlier-terms',
  members: 'members',
};

/** The challenge that ends a chapter of the core, the others that it teaches, and its levels. */
export function exercisesOf(chapter: string): { challenges: readonly string[]; levels: readonly LevelId[] } {
  const endOf = (id: string) => CHAPTERS.find((entry) => entry.id === id)?.challenge ?? [];
  const ends = CORE_TOPICS.flatMap(({ chapters }) => chapters).flatMap(endOf);
  const taught = CORE_TOPICS.flatMap(({ challenges }) => Object.entries(challenges))
    .filter(([id, step]) => step.chapter === chapter && !ends.includes(id))
    .map(([id]) => id);
  return {
    challenges: [endOf(chapter), taught].flat(),
    levels: LEVEL_IDS.filter((id) => LEVEL_CHAPTERS[id] === chapter),
  };
}
