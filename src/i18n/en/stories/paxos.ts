import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt:
    'Send a different value to another server, and crash as many servers as you like. Can you get two different values chosen?',
  parts: {
    choose: 'One value',
    late: 'Too late for another',
    duel: 'A duel',
    patience: 'Random backoff',
    leader: 'One leader',
  },
  steps: {
    'one-value': {
      say: 'These servers have to agree permanently on one value. Any of them can propose a value, and any of them can crash. How would you start?',
    },
    prepare: {
      say: '{asks} wants x=5. In the prepare phase, it picks a ballot number that no other server can use, {number}, and asks the others to ignore lower ones.',
      ask: 'Ask why S1 doesn’t send its value at first. The answer comes when S5 has to give up its own.',
    },
    promise: { say: 'They promise. From now on, they’ll reject any ballot below {number}.' },
    propose: {
      say: 'A majority has promised, and none of them reported an earlier value. In the second phase, called accept, {asks} asks them to accept x=5.',
    },
    chosen: {
      say: 'x=5 was chosen the moment the third server accepted it, even before S1 knew. Nothing can change it now.',
    },
    crash: {
      say: 'Let’s test that. Again, {holders} servers accept x=5, but {dead} crashes before it can count their replies. No running server knows that the value is chosen.',
    },
    late: {
      say: 'A client asks {late} to propose x=7. {late} picks a higher ballot, {number}, and asks the others for their promises.',
      ask: 'Ask who knows that x=5 is chosen. No running server does. Then ask how S5 is going to find out.',
    },
    report: { say: 'They promise, and each tells {late} that it has already accepted x=5.' },
    adopt: {
      say: '{late} must propose the accepted value with the highest ballot in those replies. That’s x=5, no matter what its client wants.',
    },
    again: {
      say: 'x=5 is chosen again. Every later proposer will find it too, because any two majorities share a server. That’s the heart of Paxos.',
    },
    rivals: {
      say: 'Now there are two proposers. S1 wants 5, and S5 wants 7. Each keeps preempting the other with a higher ballot.',
      ask: 'Let it run without comment until someone asks when it will end.',
    },
    duel: {
      say: 'We’re at ballot {number}, and still nothing is chosen. Paxos is still safe, but if both keep retrying right away, this could go on forever.',
    },
    patience: {
      say: 'The fix is for a preempted proposer to wait a random time. {winner} finishes its round while the other one waits.',
      ask: 'Ask where they’ve seen this fix before. Think of two people meeting in a doorway, or two candidates in Raft.',
    },
    leader: {
      say: 'It’s even better to let one server do all the proposing. {leader} has run the prepare phase once for a whole log, so each value needs only the accept phase.',
    },
    slots: {
      say: 'This is Multi-Paxos. Unlike in Raft, any server can become the leader and then learn what it missed, and logs can have gaps.',
      ask: 'Have the class list what this has in common with Raft: a leader, a log, majorities, and ballots that act like terms.',
    },
  },
} satisfies ChapterCaptions;
