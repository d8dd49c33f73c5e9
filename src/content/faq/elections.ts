import { chapterStepRef, type FaqTopic, stepsRef } from './faq-types';

export const electionFaq: FaqTopic = {
  id: 'elections',
  questions: [
    {
      id: 'voted-for-null',
      article: 'leader-election',
      at: chapterStepRef('staying-calm', 'deposed'),
      next: ['story=tour/raft', 'question=why-voted-for'],
    },
    {
      id: 'why-voted-for',
      article: 'leader-election',
      at: chapterStepRef('tour', 'only-one'),
      next: ['question=voted-for-null', 'scenario=break-voteTwice', 'story=tour/what-if'],
    },
    {
      id: 'candidate-hears-leader',
      article: 'leader-election',
      at: chapterStepRef('tour-2', 'gives-way'),
      next: ['story=tour/raft', 'question=leader-steps-down', 'scenario=candidate-yields'],
    },
    {
      id: 'win-early',
      article: 'leader-election',
      at: chapterStepRef('tour', 'leader'),
      next: ['story=tour/raft', 'question=wait-for-all'],
    },
    {
      id: 'leader-steps-down',
      article: 'network-partitions',
      at: chapterStepRef('tour', 'steps-down'),
      next: ['story=staying-calm', 'question=returning-server', 'scenario=check-quorum'],
    },
    {
      id: 'random-timeouts',
      article: 'leader-failure',
      at: chapterStepRef('tour', 'random'),
      next: ['story=tour/what-if', 'lab=figure-16', 'question=endless-elections', 'challenge=near-tie'],
    },
    {
      id: 'endless-elections',
      article: 'leader-failure',
      at: chapterStepRef('tour', 'split'),
      next: ['question=random-timeouts', 'lab=split-votes', 'question=many-elections'],
    },
    {
      id: 'no-new-leader',
      article: 'leader-failure',
      at: stepsRef('bugs', 'no-new-leader', 'no-new-leader-mended'),
      next: [
        'question=dead-members',
        'question=short-timeouts',
        'question=bug-log-comparison',
        'question=bug-timer-reset',
      ],
    },
    {
      id: 'short-timeouts',
      article: 'timeouts',
      at: chapterStepRef('tour-3', 'no-leader'),
      next: [
        'story=tour-3/timeouts',
        'lab=churn-latency',
        'question=timeouts-across-sites',
        'challenge=slow-heartbeats',
      ],
    },
    {
      id: 'election-pause',
      article: 'timeouts',
      at: chapterStepRef('tour', 'silence'),
      next: ['lab=figure-16', 'question=requests-without-leader', 'scenario=transfer'],
    },
    {
      id: 'terms-differ',
      article: 'network-partitions',
      at: chapterStepRef('tour', 'elect'),
      next: ['story=tour/raft', 'question=voted-for-null'],
    },
    {
      id: 'returning-server',
      article: 'broken-links',
      at: chapterStepRef('staying-calm', 'back'),
      next: ['story=staying-calm', 'scenario=prevote', 'question=leader-steps-down', 'challenge=rocket-term'],
    },
    {
      id: 'sticky-voters',
      article: 'removed-servers',
      at: chapterStepRef('reads', 'lease-over'),
      next: ['story=staying-calm', 'question=removed-disturbs', 'question=lease-clocks'],
    },
  ],
};
