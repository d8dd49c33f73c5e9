import { chapterStepRef, type FaqTopic, stepsRef } from './faq-types';

export const electionFaq: FaqTopic = {
  id: 'elections',
  questions: [
    {
      id: 'voted-for-null',
      at: chapterStepRef('staying-calm', 'deposed'),
      next: ['story=terms-and-roles', 'question=why-voted-for', 'story=leader-election'],
    },
    {
      id: 'why-voted-for',
      at: chapterStepRef('leader-election', 'second'),
      next: ['question=voted-for-null', 'scenario=break-voteTwice', 'story=split-votes'],
    },
    {
      id: 'candidate-hears-leader',
      at: chapterStepRef('leader-election', 'yields'),
      next: ['story=leader-election', 'question=leader-steps-down', 'scenario=candidate-yields'],
    },
    {
      id: 'win-early',
      at: chapterStepRef('leader-election', 'wins'),
      next: ['story=leader-election', 'question=wait-for-all'],
    },
    {
      id: 'leader-steps-down',
      at: chapterStepRef('partition', 'down'),
      next: ['story=staying-calm', 'question=returning-server', 'scenario=check-quorum'],
    },
    {
      id: 'random-timeouts',
      at: chapterStepRef('split-votes', 'tie'),
      next: ['story=split-votes', 'lab=figure-16', 'question=endless-elections', 'challenge=near-tie'],
    },
    {
      id: 'endless-elections',
      at: chapterStepRef('split-votes', 'tie-again'),
      next: ['question=random-timeouts', 'lab=split-votes', 'question=many-elections'],
    },
    {
      id: 'no-new-leader',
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
      at: chapterStepRef('election-timeouts', 'impatient'),
      next: [
        'story=election-timeouts',
        'lab=churn-latency',
        'question=timeouts-across-sites',
        'challenge=slow-heartbeats',
      ],
    },
    {
      id: 'election-pause',
      at: chapterStepRef('leader-election', 'silence'),
      next: ['lab=figure-16', 'question=requests-without-leader', 'scenario=transfer'],
    },
    {
      id: 'terms-differ',
      at: chapterStepRef('terms-and-roles', 'two'),
      next: ['story=terms-and-roles', 'question=voted-for-null'],
    },
    {
      id: 'returning-server',
      at: chapterStepRef('staying-calm', 'back'),
      next: ['story=staying-calm', 'scenario=prevote', 'question=leader-steps-down', 'challenge=rocket-term'],
    },
    {
      id: 'sticky-voters',
      at: chapterStepRef('reads', 'lease-over'),
      next: ['story=staying-calm', 'question=removed-disturbs', 'question=lease-clocks'],
    },
  ],
};
