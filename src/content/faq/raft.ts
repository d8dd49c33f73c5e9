import { chapterStepRef, type FaqTopic } from './faq-types';

const RAFT_SITE = { title: 'The Raft site', url: 'https://raft.github.io/' };

export const generalRaftFaq: FaqTopic = {
  id: 'raft',
  questions: [
    {
      id: 'what-is-raft',
      article: 'why-consensus',
      at: chapterStepRef('tour', 'committed'),
      next: ['story=tour', 'story=tour/raft', 'story=tour/ready'],
      sources: [RAFT_SITE],
    },
    {
      id: 'paxos',
      article: 'beyond-raft',
      at: chapterStepRef('paxos', 'propose'),
      next: ['story=paxos', 'story=same-trouble', 'question=what-is-raft'],
    },
    {
      id: 'malice',
      article: 'guarantees',
      at: { scenario: 'break-voteTwice' },
      next: ['scenario=break-voteTwice', 'question=lying-disk', 'question=why-voted-for'],
    },
    {
      id: 'name',
      article: 'introduction',
      at: chapterStepRef('tour', 'log'),
      next: ['question=paxos', 'story=tour/server'],
      sources: [{ title: 'Why the “Raft” name?', url: 'https://groups.google.com/g/raft-dev/c/95rZqptGpmU' }],
    },
  ],
};
