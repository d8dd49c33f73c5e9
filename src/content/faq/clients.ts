import { chapterStepRef, type FaqTopic } from './faq-types';

export const clientFaq: FaqTopic = {
  id: 'clients',
  questions: [
    {
      id: 'read-from-leader',
      article: 'linearizable-reads',
      at: chapterStepRef('tour-3', 'stale'),
      next: ['story=reads', 'question=read-index', 'question=two-leaders', 'challenge=stale-read'],
    },
    {
      id: 'read-index',
      article: 'linearizable-reads',
      at: chapterStepRef('tour-3', 'fresh'),
      next: ['story=reads', 'question=lease-clocks', 'lab=read-rate', 'question=no-op'],
    },
    {
      id: 'follower-reads',
      article: 'linearizable-reads',
      at: chapterStepRef('reads', 'follower-answers'),
      next: ['story=reads', 'question=read-index', 'lab=read-rate', 'question=read-from-leader'],
      sources: [{ title: 'etcd: API guarantees', url: 'https://etcd.io/docs/latest/learning/api_guarantees/' }],
    },
    {
      id: 'lease-clocks',
      article: 'linearizable-reads',
      at: chapterStepRef('reads', 'leased'),
      next: ['story=reads', 'scenario=break-leaseDrift', 'question=read-index'],
    },
    {
      id: 'charged-once',
      article: 'client-retries',
      at: chapterStepRef('what-clients-do', 'numbered'),
      next: ['story=what-clients-do', 'scenario=break-noDedup', 'question=client-retries', 'challenge=twice'],
      sources: [{ title: 'Kafka: Design', url: 'https://github.com/apache/kafka/blob/trunk/docs/design/design.md' }],
    },
    {
      id: 'request-lost',
      article: 'client-retries',
      at: chapterStepRef('leader-crashes', 'before-retry'),
      next: ['story=leader-crashes', 'question=client-retries', 'question=charged-once'],
    },
    {
      id: 'ask-any-server',
      article: 'client-retries',
      at: chapterStepRef('tour-3', 'redirect'),
      next: ['story=tour/ready', 'question=read-from-leader'],
    },
    {
      id: 'requests-without-leader',
      article: 'client-retries',
      at: chapterStepRef('leader-crashes', 'before-lead'),
      next: ['question=election-pause', 'question=client-retries', 'story=leader-crashes'],
    },
  ],
};
