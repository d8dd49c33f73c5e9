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
      say: 'In Paxos, servers have to agree permanently on a single value. There’s no leader, so any of them can propose one, and any of them can crash.',
    },
    prepare: {
      say: '{asks} wants x=5. In the **prepare** phase, it picks a unique **ballot** number, {number}, and asks the others to ignore lower ones.',
      ask: 'Ask why S1 doesn’t send its value at first. The answer comes when S5 has to give up its own.',
    },
    promise: {
      say: 'They promise to reject any ballot below {number}, and write that to disk before replying. Now no older proposal can succeed behind S1’s back.',
    },
    propose: {
      say: 'A majority has promised, and none of them had accepted a value before. So in the **accept** phase, {asks} is free to propose x=5.',
    },
    chosen: {
      say: 'Once a majority accepts a value in the same ballot, it’s **chosen** and can never change. The proposer finds out by counting their replies.',
    },
    crash: {
      say: 'This time every server accepts x=5, but {dead} crashes before it can count the replies. Nobody knows that the value is chosen.',
    },
    late: {
      say: 'Another client asks {late} to propose x=7. {late} picks a higher ballot, {number}, and starts its own prepare phase.',
      ask: 'Ask who knows that x=5 is chosen. No running server does. Then ask how S5 is going to find out.',
    },
    report: {
      say: 'They promise, but each one also tells {late} that it has already accepted x=5 in ballot {earlier}.',
    },
    adopt: {
      say: 'That value may have been chosen, so {late} must propose it instead of x=7. If the replies differed, the highest ballot’s value would win.',
    },
    again: {
      say: 'x=5 is chosen again. Every later proposer will find it too, because any two majorities share a server. That’s the heart of Paxos.',
    },
    rivals: {
      say: 'Now S1 and S5 propose at the same time, and S5’s higher ballot gets S1’s proposal rejected.',
      ask: 'Let it run without comment until someone asks when it will end.',
    },
    duel: {
      say: 'Two proposers can keep preempting each other with higher ballots. They’re up to {number}, and still nothing is chosen. It’s safe, but stuck.',
    },
    patience: {
      say: 'Now rerun that duel with random waits, as in Raft. {winner} finishes a round while its rival waits, so a value is finally chosen.',
      ask: 'Ask where they’ve seen this fix before. Think of two people meeting in a doorway, or two candidates in Raft.',
    },
    leader: {
      say: 'Better still, let one server do all the proposing. {leader} runs the prepare phase once for a whole log, so each value needs only an accept.',
    },
    slots: {
      say: 'This is **Multi-Paxos**, which builds a log like Raft’s. The difference is that any server can become the leader, and then learn what it missed.',
      ask: 'Have the class list what this has in common with Raft: a leader, a log, majorities, and ballots that act like terms.',
    },
  },
} satisfies ChapterCaptions;
