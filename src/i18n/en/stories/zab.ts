import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Cut off the leader and write a value. Which of the two leaders will be believed?',
  parts: {
    write: 'One write',
    elect: 'A new leader',
    alone: 'The old leader',
  },
  steps: {
    'passed-on': {
      say: 'ZooKeeper keeps the same data on several servers. Ask any of them to write: {asked} passes it on to {leader}, which leads.',
      ask: 'Ask who will answer the client: S5, which leads, or S2, which was asked. It is S2.',
    },
    proposed: {
      say: '{leader} numbers it {number}, the first write of the epoch, and sends it to everybody. They store it in that order.',
    },
    committed: { say: 'A majority has it on disk. {leader} says commit, and everybody carries it out.' },
    crash: {
      say: 'Now {dead}, the leader, crashes. {missed} has been down all the time, missed x=5, and will soon be back. Who should lead?',
      ask: 'Ask for a show of hands: S4, which has the higher number, or S3, which has stored more?',
    },
    vote: { say: 'Whoever misses the leader first votes for itself, and tells the others how much it has stored.' },
    better: {
      say: '{changes} has the highest number, but has stored less. It votes for {best}: of those that have x=5, {best} has the highest number.',
    },
    elected: {
      say: 'Most want {leader}. But it may not take any writes yet: the old leader could still be out there.',
    },
    epoch: {
      say: 'So {leader} opens epoch {epoch}. Whoever joins it will never again listen to a leader of an older epoch.',
    },
    share: { say: 'Then {leader} sends each follower what it lacks of its history. For {missed}, that is x=5.' },
    history: { say: '{missed} has got the x=5 that it had missed. Its history is the leader’s now.' },
    alone: {
      say: 'Another cluster: {old} leads, but it’s cut off and hasn’t noticed. It writes x=5 on its own. Will that count?',
      next: 'Let’s see',
      ask: 'Ask what the client of S5 has heard so far. Nothing: there is no answer without a majority.',
    },
    meanwhile: { say: 'No. The others have elected {leader}, and have stored x=7 in the same place.' },
    cut: { say: '{old} is back and compares notes. Nobody else ever had its x=5, so it has to forget it.' },
    'like-raft': {
      say: 'Epochs are like terms, and a majority decides. Zab and Raft are cousins: ZooKeeper uses Zab, etcd uses Raft.',
    },
  },
} satisfies ChapterCaptions;
