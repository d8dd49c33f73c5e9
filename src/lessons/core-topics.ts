/** The core of Raft by topic: what to read, to answer and to play. */
import type { LevelId } from './levels/level-ids';
import { type ChapterCueRef, chapterCueRef } from './questions/faq-types';

export interface CoreTopic {
  readonly id: 'majorities' | 'elections' | 'logs' | 'safety' | 'partitions';
  readonly chapters: readonly string[];
  /** The challenges that need no more than the core in any variant, and no luck, each with the step that teaches it. */
  readonly challenges: Readonly<Record<string, ChapterCueRef>>;
  readonly levels: readonly LevelId[];
  /** How many questions a test has on it. */
  readonly questions: number;
}

export const CORE_TOPICS: readonly CoreTopic[] = [
  {
    id: 'majorities',
    chapters: ['replicated-state', 'majorities'],
    challenges: { 'four-or-five': chapterCueRef('majorities', 'odds') },
    levels: [],
    questions: 1,
  },
  {
    id: 'elections',
    chapters: ['terms-and-roles', 'leader-election', 'split-votes'],
    challenges: {
      'first-candidate': chapterCueRef('leader-election', 'timers'),
      'forgotten-vote': chapterCueRef('leader-election', 'disk'),
    },
    levels: ['first-vote', 'second-candidate', 'own-election', 'restart'],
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
    levels: ['missing-entries', 'conflicting-entries', 'commit'],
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
    levels: ['stale-log', 'figure-8'],
    questions: 3,
  },
  {
    id: 'partitions',
    chapters: ['partition'],
    challenges: {
      healing: chapterCueRef('partition', 'gone'),
      'deposed-leader': chapterCueRef('partition', 'down'),
    },
    levels: [],
    questions: 1,
  },
];

export const CORE_CHALLENGE_IDS: readonly string[] = CORE_TOPICS.flatMap(({ challenges }) => Object.keys(challenges));

export const coreTopicOf = (challenge: string): CoreTopic | undefined =>
  CORE_TOPICS.find(({ challenges }) => challenge in challenges);
