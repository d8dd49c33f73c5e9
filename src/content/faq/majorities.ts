import { chapterStepRef, type FaqTopic } from './faq-types';

export const majorityFaq: FaqTopic = {
  id: 'majorities',
  questions: [
    {
      id: 'two-leaders',
      article: 'network-partitions',
      at: chapterStepRef('tour', 'two-leaders'),
      next: ['story=tour/five', 'question=old-leader-stops', 'question=read-from-leader', 'challenge=minority-leader'],
    },
    {
      id: 'odd-number',
      article: 'guarantees',
      at: chapterStepRef('tour', 'odds'),
      next: ['story=tour/five', 'question=cluster-size', 'lab=availability', 'challenge=four-or-five'],
    },
    {
      id: 'one-of-five-down',
      article: 'guarantees',
      at: chapterStepRef('tour', 'available'),
      next: ['question=majority-of-all', 'question=odd-number', 'lab=availability'],
    },
    {
      id: 'majority-of-all',
      article: 'network-partitions',
      at: chapterStepRef('tour', 'count-all'),
      next: ['question=half-down', 'question=dead-members', 'story=tour/five'],
    },
    {
      id: 'half-down',
      article: 'guarantees',
      at: chapterStepRef('tour', 'waits'),
      next: ['question=quorum-lost', 'question=majority-of-all', 'story=tour/five'],
    },
    {
      id: 'minority-writes',
      article: 'network-partitions',
      at: chapterStepRef('tour', 'overwritten'),
      next: ['story=tour/five', 'question=client-retries', 'question=deposed-tail', 'challenge=healing'],
    },
    {
      id: 'old-leader-stops',
      article: 'network-partitions',
      at: chapterStepRef('tour', 'stuck'),
      next: ['question=two-leaders', 'question=leader-steps-down', 'story=tour/five'],
    },
    {
      id: 'two-sites',
      article: 'sites',
      at: chapterStepRef('article', 'two-sites'),
      next: ['question=witness', 'question=timeouts-across-sites', 'lab=continents', 'question=half-down'],
    },
    {
      id: 'witness',
      article: 'guarantees',
      at: { scenario: 'witness' },
      next: ['question=two-sites', 'question=learners', 'question=one-of-two', 'story=election-restriction'],
      sources: [
        { title: 'MongoDB: Replica Set Arbiter', url: 'https://www.mongodb.com/docs/manual/core/replica-set-arbiter/' },
      ],
    },
    {
      id: 'send-only',
      article: 'broken-links',
      at: { scenario: 'send-only' },
      next: ['scenario=check-quorum', 'story=staying-calm', 'question=returning-server', 'question=liveness'],
      sources: [
        {
          title: 'Decentralized Thoughts: liveness of Raft under network faults',
          url: 'https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/',
        },
      ],
    },
  ],
};
