import { chapterStepRef, type FaqTopic } from './faq-types';

/** Questions about the properties in the paper's Figure 3, the messages in its Figure 2, liveness, and CAP. */
export const raftPaperFaq: FaqTopic = {
  id: 'paper',
  questions: [
    {
      id: 'election-safety',
      article: 'leader-election',
      at: chapterStepRef('tour', 'only-one'),
      next: ['question=two-leaders', 'scenario=break-voteTwice', 'story=tour/raft'],
    },
    {
      id: 'leader-append-only',
      article: 'log-repair',
      at: chapterStepRef('tour-2', 'append-only'),
      next: ['story=repairing-logs', 'question=log-matching'],
    },
    {
      id: 'log-matching',
      article: 'consistency-check',
      at: chapterStepRef('tour-2', 'log-matching'),
      next: ['story=tour-2/append', 'scenario=break-noConsistencyCheck', 'question=append-entries'],
    },
    {
      id: 'leader-completeness',
      article: 'leader-completeness',
      at: chapterStepRef('tour-2', 'leader-completeness'),
      next: ['story=election-restriction', 'scenario=break-noElectionRestriction', 'question=figure-8'],
    },
    {
      id: 'state-machine-safety',
      article: 'leader-completeness',
      at: chapterStepRef('tour-2', 'leader-commit'),
      next: ['story=tour/ready', 'question=leader-completeness', 'question=log-matching'],
    },
    {
      id: 'request-vote',
      article: 'election-restriction',
      at: chapterStepRef('tour-2', 'request-vote'),
      next: ['story=tour/raft', 'question=why-voted-for', 'question=election-safety'],
    },
    {
      id: 'append-entries',
      article: 'consistency-check',
      at: chapterStepRef('tour-2', 'prev-log'),
      next: ['story=tour/ready', 'question=late-append', 'question=log-matching'],
    },
    {
      id: 'liveness',
      article: 'guarantees',
      at: chapterStepRef('tour-3', 'no-leader'),
      next: ['question=endless-elections', 'question=cap', 'story=tour/what-if'],
    },
    {
      id: 'cap',
      article: 'guarantees',
      at: chapterStepRef('tour', 'waits'),
      next: ['story=tour/five', 'question=two-leaders', 'question=read-from-leader'],
    },
  ],
};
