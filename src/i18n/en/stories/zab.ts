import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Cut off the leader and write a value. Which of the two leaders can commit it?',
  parts: {
    write: 'One write',
    elect: 'A new leader',
    alone: 'The old leader',
  },
  steps: {
    'passed-on': {
      say: 'ZooKeeper keeps the same data on several servers, and you can write to any of them. {asked} forwards this write to the leader, {leader}.',
      ask: 'Ask whether the client’s reply comes from the leader, S5, or from the server it contacted, S2. It comes from S2.',
    },
    proposed: {
      say: '{leader} gives it the ID (or zxid) {number}, as the first write of the epoch, and sends it to the followers to store in zxid order. This is Zab’s broadcast phase.',
    },
    committed: { say: 'A majority has it on disk, so {leader} commits it and tells the followers to apply it.' },
    crash: {
      say: 'Now the leader, {dead}, crashes. {missed} has been down the whole time and missed x=5, but it’s about to restart. Who should be the next leader?',
      ask: 'Ask for a show of hands: S4, which has the higher ID, or S3, which has stored more?',
    },
    vote: {
      say: 'A server that loses its leader starts by voting for itself and telling the others how recent its history is.',
    },
    better: {
      say: '{changes} has the highest ID, but its history is older. It switches its vote to {best}, which has the highest ID among the servers with x=5.',
    },
    elected: {
      say: 'A majority votes for {leader}. It can’t accept writes yet, because the old leader could still be out there.',
    },
    epoch: {
      say: 'In the discovery phase, {leader} starts epoch {epoch}. A server that joins it will never again follow a leader from an older epoch.',
    },
    share: {
      say: 'In the synchronization phase, {leader} sends each follower the part of its history that the follower is missing. For {missed}, that’s x=5.',
    },
    history: { say: '{missed} now has x=5, so its history matches the leader’s.' },
    alone: {
      say: 'In this cluster, {old} is the leader, but it’s cut off and hasn’t noticed. It writes x=5 on its own. Will that write survive?',
      next: 'Let’s see',
      ask: 'Ask what S5’s client has heard so far. It has heard nothing, because S5 can’t reply without a majority.',
    },
    meanwhile: { say: 'It won’t. The others have elected {leader} and stored x=7 at the same position.' },
    cut: {
      say: '{old} reconnects and syncs with the new leader. x=5 isn’t in that leader’s history, so {old} discards it.',
    },
    'like-raft': {
      say: 'Epochs are like Raft’s terms. But a Zab leader synchronizes a majority before it accepts writes, while a Raft leader repairs logs as it goes.',
    },
  },
} satisfies ChapterCaptions;
