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
      say: 'Every server has stored x=2, but the leader dies before it can announce the result. Who will finish the job?',
      ask: 'Ask which of the four will still be waiting tomorrow, and for whom.',
    },
    'taken-over': {
      say: 'Paxos, Zab, and Raft each elect a new leader. In two-phase commit, every participant has voted yes, and only S1 can decide the outcome.',
    },
    answered: {
      say: 'Three of the clients get a reply within {wait} ms. The fourth could be waiting all night.',
    },
    back: {
      say: 'S1 restarts. It never recorded a decision, so it aborts the write. Nothing was lost except time.',
    },
    splits: {
      say: 'The network splits into groups of {few} and {many}, with the leader on the smaller side. A client is about to write x=2. Where will it end up?',
      next: 'Let’s see',
      ask: 'Ask which side they would send their write to. Then ask how a client could know.',
    },
    'both-sides': {
      say: 'Except in two-phase commit, the larger side elects a new leader. An old one may not know yet, but without a majority it can’t commit anything.',
    },
    through: {
      say: 'Three of the writes succeed. Two-phase commit rejects its write, because it needs every server and can’t reach them all.',
    },
    heals: {
      say: 'The network heals. In Paxos, Zab, and Raft, the old leaders rejoin as followers and catch up. No acknowledged write is lost.',
    },
    gone: {
      say: 'Now {gone} of the five servers are down. Which protocols can still accept writes?',
      next: 'Let’s see',
      ask: 'Take bets before you continue. Many people expect Paxos to manage with two out of five.',
    },
    nobody: {
      say: 'None of them can. Without a majority, they stop rather than risk giving a wrong answer.',
    },
    return: {
      say: 'The crashed servers restart with their disks intact. The pending writes go through, and x=1 was never in danger.',
    },
    slow: {
      say: 'The last failure looks harmless. One server has a slow disk. Which protocol would even notice?',
      next: 'Let’s see',
    },
    'not-waiting': {
      say: 'Paxos, Zab, and Raft have already finished. They need only three out of five, so even two slow followers don’t matter while the rest are up.',
    },
    last: {
      say: 'Two-phase commit took {slow} ms, while Raft took {raft} ms. When every server has to vote yes, the slowest one sets the pace.',
      ask: 'Ask what would happen if the leader had the slow disk. Then the other three protocols would slow down too.',
    },
    beside: {
      say: 'Two-phase commit solves a different problem, where each participant has its own data and a veto. Databases often use it across shards, and Raft within each.',
      ask: 'Ask which of them their own database uses. Often it uses two.',
    },
  },
  each: {
    answered: {
      'two-phase-commit': 'Waits. Only S1 can decide the outcome.',
      paxos: 'The new leader asked around and found x=2.',
      zab: 'The new leader had x=2. The others copied it.',
      raft: 'The new leader had x=2 and committed it.',
    },
    through: {
      'two-phase-commit': 'Aborts every write until the network heals.',
      paxos: 'Continues on the larger side.',
      zab: 'Continues. The old leader is now a candidate.',
      raft: 'Continues. The old leader can’t commit.',
    },
    nobody: {
      'two-phase-commit': 'Aborts. It needs every server.',
      paxos: 'Waits. Two out of five can’t choose a value.',
      zab: 'Waits. The leader has stepped down.',
      raft: 'Waits. There’s a leader, but it can’t commit.',
    },
    last: {
      'two-phase-commit': 'Waits for the slow disk.',
      paxos: 'Doesn’t notice.',
      zab: 'Doesn’t notice.',
      raft: 'Doesn’t notice.',
    },
  },
} satisfies ChapterCaptions;
