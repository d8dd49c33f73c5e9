import { chapterStepRef, type FaqTopic } from './faq-types';

export const membershipFaq: FaqTopic = {
  id: 'members',
  questions: [
    {
      id: 'joint-consensus',
      at: chapterStepRef('tour-3', 'both'),
      next: ['story=members', 'question=why-not-restart', 'challenge=joint-majority'],
    },
    {
      id: 'why-not-restart',
      at: chapterStepRef('members', 'jump-both'),
      next: ['question=joint-consensus', 'story=members', 'question=replace-member'],
    },
    {
      id: 'leader-leaves',
      at: chapterStepRef('tour-3', 'leads-on'),
      next: ['scenario=remove-leader', 'question=removed-disturbs', 'challenge=leaving-early'],
    },
    {
      id: 'removed-disturbs',
      at: chapterStepRef('staying-calm', 'ignore'),
      next: ['story=staying-calm', 'question=sticky-voters', 'question=leave-or-fail'],
    },
    {
      id: 'change-overwritten',
      at: { scenario: 'change-rolled-back' },
      next: ['story=members', 'scenario=early-change', 'question=deposed-tail'],
    },
    {
      id: 'learners',
      at: chapterStepRef('tour-3', 'catch-up'),
      next: ['story=members', 'scenario=slow-newcomer', 'question=replace-member'],
    },
    {
      id: 'snapshot-contents',
      at: chapterStepRef('tour-3', 'last-included'),
      next: ['story=snapshots', 'question=who-needs-snapshot'],
    },
    {
      id: 'who-needs-snapshot',
      at: chapterStepRef('tour-3', 'behind'),
      next: ['story=snapshots', 'question=old-snapshot', 'lab=recovery', 'challenge=snapshot-gap'],
    },
    {
      id: 'old-snapshot',
      at: chapterStepRef('snapshots', 'stays'),
      next: ['story=snapshots', 'scenario=snapshot-keeps-tail', 'question=who-needs-snapshot'],
    },
  ],
};
