import { chapterStepRef, type FaqTopic } from './faq-types';

export const membershipFaq: FaqTopic = {
  id: 'members',
  questions: [
    {
      id: 'joint-consensus',
      article: 'membership-changes',
      at: chapterStepRef('tour-3', 'both'),
      next: ['story=members', 'question=why-not-restart', 'challenge=joint-majority'],
    },
    {
      id: 'why-not-restart',
      article: 'membership-changes',
      at: chapterStepRef('members', 'jump-both'),
      next: ['question=joint-consensus', 'story=members', 'question=replace-member'],
    },
    {
      id: 'leader-leaves',
      article: 'removing-the-leader',
      at: chapterStepRef('tour-3', 'leads-on'),
      next: ['scenario=remove-leader', 'question=removed-disturbs', 'challenge=leaving-early'],
    },
    {
      id: 'removed-disturbs',
      article: 'removed-servers',
      at: chapterStepRef('staying-calm', 'ignore'),
      next: ['story=staying-calm', 'question=sticky-voters', 'question=leave-or-fail'],
    },
    {
      id: 'change-overwritten',
      article: 'membership-changes',
      at: { scenario: 'change-rolled-back' },
      next: ['story=members', 'scenario=early-change', 'question=deposed-tail'],
    },
    {
      id: 'learners',
      article: 'membership-changes',
      at: chapterStepRef('tour-3', 'catch-up'),
      next: ['story=members', 'scenario=slow-newcomer', 'question=replace-member'],
    },
    {
      id: 'snapshot-contents',
      article: 'log-compaction',
      at: chapterStepRef('tour-3', 'last-included'),
      next: ['story=snapshots', 'question=who-needs-snapshot'],
    },
    {
      id: 'who-needs-snapshot',
      article: 'log-compaction',
      at: chapterStepRef('tour-3', 'behind'),
      next: ['story=snapshots', 'question=old-snapshot', 'lab=recovery', 'challenge=snapshot-gap'],
    },
    {
      id: 'old-snapshot',
      article: 'late-snapshots',
      at: chapterStepRef('snapshots', 'stays'),
      next: ['story=snapshots', 'scenario=snapshot-keeps-tail', 'question=who-needs-snapshot'],
    },
  ],
};
