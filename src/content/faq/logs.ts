import { chapterStepRef, type FaqTopic } from './faq-types';

export const logFaq: FaqTopic = {
  id: 'logs',
  questions: [
    {
      id: 'figure-8',
      article: 'commit-rule',
      at: chapterStepRef('tour-2', 'rival-refused'),
      next: ['story=earlier-terms', 'question=figure-8-lost', 'question=no-op', 'challenge=figure-8'],
    },
    {
      id: 'figure-8-lost',
      article: 'commit-rule',
      at: chapterStepRef('earlier-terms', 'd-all'),
      next: ['question=figure-8', 'scenario=figure-8-unsafe', 'story=earlier-terms'],
    },
    {
      id: 'no-op',
      article: 'linearizable-reads',
      at: chapterStepRef('tour-2', 'no-op'),
      next: ['story=earlier-terms', 'question=figure-8', 'question=read-index', 'challenge=silent-leader'],
    },
    {
      id: 'committed-then-crash',
      article: 'leader-completeness',
      at: chapterStepRef('tour', 'never'),
      next: ['story=leader-crashes', 'story=election-restriction', 'question=survives-or-not'],
    },
    {
      id: 'survives-or-not',
      article: 'commit-rule',
      at: chapterStepRef('leader-crashes', 'some-crash'),
      next: ['story=leader-crashes', 'question=committed-then-crash', 'challenge=lost-tail'],
    },
    {
      id: 'volatile-commit-index',
      article: 'persistence',
      at: chapterStepRef('tour-2', 'volatile'),
      next: ['question=committed-or-applied', 'question=saved-vote', 'story=snapshots'],
    },
    {
      id: 'committed-or-applied',
      article: 'log-entries',
      at: chapterStepRef('tour-2', 'unaware'),
      next: ['story=tour/ready', 'question=volatile-commit-index', 'challenge=safe-to-apply'],
    },
    {
      id: 'three-indexes',
      article: 'log-repair',
      at: {
        scenario: 'three-indexes',
        stage: 'next',
        about: { servers: [2, 3, 5], commitIndex: true, nextIndex: true, matchIndex: true },
        without: ['client', 'values', 'tallies', 'verdicts'],
      },
      next: [
        'story=tour-2/append',
        'question=committed-or-applied',
        'question=faster-back-up',
        'challenge=wrong-next-index',
      ],
    },
    {
      id: 'wait-for-all',
      article: 'log-replication',
      at: chapterStepRef('tour', 'enough'),
      next: ['story=tour/ready', 'lab=write-latency', 'question=cluster-size'],
    },
    {
      id: 'different-logs',
      article: 'log-repair',
      at: chapterStepRef('tour-2', 'differ'),
      next: ['story=repairing-logs', 'question=faster-back-up', 'challenge=possible-followers'],
    },
    {
      id: 'deposed-tail',
      article: 'log-repair',
      at: chapterStepRef('tour-2', 'conflict'),
      next: ['story=repairing-logs', 'question=minority-writes', 'question=late-append'],
    },
    {
      id: 'late-append',
      article: 'log-repair',
      at: {
        scenario: 'stale-append',
        earlier: 1,
        about: { servers: [2], messages: true },
        without: ['client', 'tallies'],
      },
      next: ['scenario=break-overTruncate', 'story=tour-2/append', 'challenge=repeated-network'],
    },
    {
      id: 'faster-back-up',
      article: 'in-production',
      at: {
        scenario: 'figure-7-hint',
        hidesCommands: true,
        about: { servers: [7] },
        without: ['client', 'tallies', 'values'],
      },
      next: ['story=repairing-logs', 'scenario=figure-7', 'lab=recovery', 'challenge=wrong-next-index'],
    },
    {
      id: 'two-checks',
      article: 'consistency-check',
      at: chapterStepRef('tour-2', 'request-vote'),
      next: ['story=election-restriction', 'story=tour-2/append'],
    },
    {
      id: 'saved-vote',
      article: 'persistence',
      at: chapterStepRef('tour-2', 'remembers'),
      next: ['scenario=break-noPersistVote', 'scenario=break-ackBeforeFsync', 'question=lying-disk'],
    },
  ],
};
