import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Take over one of these protocols. Can you find trouble that stops Raft, but not Paxos?',
  parts: {
    dies: 'The leader dies',
    splits: 'The network splits',
    gone: 'Most are gone',
    slow: 'One disk is slow',
    beside: 'Side by side',
  },
  steps: {
    dies: {
      say: 'Everybody has stored x=2. The one in charge dies before it can say so. Who will finish the job?',
      ask: 'Ask which of the four will still be waiting tomorrow, and for whom.',
    },
    'taken-over': {
      say: 'Paxos, Zab and Raft have a new leader. With two-phase commit, all have said yes, and only S1 can tell how it ends.',
    },
    answered: {
      say: 'Three clients have their answer, after {wait} ms at the most. The fourth could wait all night.',
    },
    back: {
      say: 'S1 is back. It never wrote down a decision, so it calls the whole thing off. Nothing was lost, except time.',
    },
    splits: {
      say: 'A cable breaks: {few} servers here, {many} there, the leader on the small side. Now somebody writes x=2. Where will it end up?',
      next: 'Let’s see',
      ask: 'Ask to which side they would send their write. Then ask how a client could know.',
    },
    'both-sides': {
      say: 'The larger sides have new leaders. An old one may not know yet, but without a majority it can’t do a thing.',
    },
    through: {
      say: 'Three writes are through. Two-phase commit turned its client away: it needs everybody, and can’t reach them.',
    },
    heals: {
      say: 'The cable is mended. The old leaders step down and copy what they missed. Nothing that was confirmed is lost.',
    },
    gone: {
      say: 'It gets worse: {gone} of five servers are gone. Any guess who can still write?',
      next: 'Let’s see',
      ask: 'Take bets before you go on. Many trust Paxos to manage with two of five.',
    },
    nobody: {
      say: 'Nobody. Without a majority, they would rather keep you waiting than lie to you.',
    },
    return: {
      say: 'The dead come back, and their disks remember. The waiting writes go through, and x=1 was never in danger.',
    },
    slow: {
      say: 'The last one looks harmless. One server has a slow disk. Who would even notice?',
      next: 'Let’s see',
    },
    'not-waiting': {
      say: 'Paxos, Zab and Raft are done already. They need three of five, so two slow followers hold nobody up while the others run.',
    },
    last: {
      say: 'Two-phase commit took {slow} ms, Raft {raft}. If everybody has to say yes, the slowest sets the pace.',
      ask: 'Ask what the slow disk would do as the leader’s. Then even three of these protocols would feel it.',
    },
    beside: {
      say: 'Two-phase commit needs everybody, the others need most. Big databases use both, one inside the other.',
      ask: 'Ask which of them their own database uses. Often it is two.',
    },
  },
  each: {
    answered: {
      'two-phase-commit': 'Waits. Only S1 could say how it ends.',
      paxos: 'The new leader asked around and found x=2.',
      zab: 'The new leader had x=2. The others copied it.',
      raft: 'The new leader had x=2, and committed it.',
    },
    through: {
      'two-phase-commit': 'Says no to every write until the cable is mended.',
      paxos: 'Goes on, on the larger side.',
      zab: 'Goes on. The old leader has resigned.',
      raft: 'Goes on. The old leader can’t commit a thing.',
    },
    nobody: {
      'two-phase-commit': 'Says no. One missing server is enough.',
      paxos: 'Waits. Two of five can choose nothing.',
      zab: 'Waits. The leader has resigned.',
      raft: 'Waits. The leader still leads, but can’t commit.',
    },
    last: {
      'two-phase-commit': 'Waits for the slow disk.',
      paxos: 'Doesn’t notice.',
      zab: 'Doesn’t notice.',
      raft: 'Doesn’t notice.',
    },
  },
} satisfies ChapterCaptions;
