import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Take over one of these protocols. Can you find a failure that stops Raft but not Paxos?',
  parts: {
    dies: 'The leader dies',
    splits: 'The network splits',
    gone: 'A majority is down',
    slow: 'One disk is slow',
    beside: 'Side by side',
  },
  steps: {
    dies: {
      say: 'Four protocols face the same failure, with Paxos run as Multi-Paxos. Every server has x=2, but the leader dies before announcing the result.',
      ask: 'Ask which of the four will still be waiting tomorrow, and for whom.',
    },
    'taken-over': {
      say: 'Paxos, Zab, and Raft each elect a new leader. In two-phase commit, every participant has voted yes, and only S1 can decide the outcome.',
    },
    answered: {
      say: 'Paxos, Zab, and Raft elect a new leader, which finishes the write. Two-phase commit is blocked until its coordinator comes back.',
    },
    back: { say: 'The coordinator restarts. It never recorded a decision, so it aborts the write.' },
    splits: {
      say: 'Now the network splits, with the leader on the smaller side. A client is about to write x=2. Which protocols can commit it?',
      next: 'Let’s see',
      ask: 'Ask which side they would send their write to. Then ask how a client could know.',
    },
    'both-sides': {
      say: 'Except in two-phase commit, the larger side elects a new leader. The old one may not know, but it can’t commit without a majority.',
    },
    through: {
      say: 'Three of them carry on with a new leader on the larger side. Two-phase commit needs every server, so it has to abort.',
    },
    heals: {
      say: 'The network heals. In Paxos, Zab, and Raft, the old leaders rejoin as followers and catch up. No acknowledged write is lost.',
    },
    gone: {
      say: 'Now {gone} of the five servers are down. Which protocols can still accept writes?',
      next: 'Let’s see',
      ask: 'Take bets before you continue. Many people expect Paxos to manage with two out of five.',
    },
    nobody: { say: 'None of them can. Without a majority, they stop rather than risk giving a wrong answer.' },
    return: {
      say: 'The servers restart with x=1 safe on disk. Paxos, Zab, and Raft finish the pending write, which two-phase commit had already aborted.',
    },
    slow: {
      say: 'The last failure looks harmless. One follower has a slow disk. Which protocol would even notice?',
      next: 'Let’s see',
    },
    'not-waiting': {
      say: 'Paxos, Zab, and Raft need only a majority, so they finish without the slow server. Two-phase commit has to wait for its vote.',
    },
    last: {
      say: 'Two-phase commit finishes at last. When every server has to vote yes, the slowest one sets the pace.',
      ask: 'Ask what would happen if the leader had the slow disk. Then the other three protocols would slow down too.',
    },
    beside: {
      say: 'The majority protocols fare alike. Two-phase commit solves a different problem, so databases often use it across shards and Raft within one.',
      ask: 'Ask which of them their own database uses. Often it uses two.',
    },
  },
  outcomes: {
    dies: { 'two-phase-commit': 'Blocks', paxos: 'Carries on', zab: 'Carries on', raft: 'Carries on' },
    splits: {
      'two-phase-commit': 'Aborts',
      paxos: 'Majority carries on',
      zab: 'Majority carries on',
      raft: 'Majority carries on',
    },
    gone: { 'two-phase-commit': 'Aborts', paxos: 'Waits', zab: 'Waits', raft: 'Waits' },
    slow: { 'two-phase-commit': 'Slows down', paxos: 'Carries on', zab: 'Carries on', raft: 'Carries on' },
  },
} satisfies ChapterCaptions;
