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
      say: '**Zab** is ZooKeeper’s protocol. You can send a write to any server, and {asked} forwards this one to the leader, {leader}.',
      ask: 'Ask whether the client’s reply comes from the leader, S5, or from the server it contacted, S2. It comes from S2.',
    },
    proposed: {
      say: 'In the broadcast phase, {leader} sends the write to its followers, who store the writes in the order that it sends them.',
    },
    committed: {
      say: 'A majority has the write on disk, so {leader} commits it. Its **zxid**, 1.1, marks the first write of the first **epoch**, which is like a term.',
    },
    crash: {
      say: 'Now the leader crashes. {missed} has been down all along and missed x=5, but it’s about to restart. Who should be the next leader?',
      ask: 'Ask for a show of hands: S4, which has the higher ID, or S3, which has stored more?',
    },
    vote: {
      say: 'A server that finds no leader votes for itself and tells the others how recent its history is. {missed}’s is empty, while the others have x=5.',
    },
    better: {
      say: 'Unlike in Raft, a server can switch its vote, and it backs the most recent history. {rival} and {best} are tied, so {changes} picks the higher ID.',
    },
    elected: {
      say: 'A majority votes for {leader}. It can’t accept writes yet, because the old leader could still be out there.',
    },
    epoch: {
      say: '{leader} wins and, in the discovery phase, proposes epoch {epoch}. Servers that accept it ignore older epochs, in case the old leader is still around.',
    },
    share: {
      say: 'In the synchronization phase, {leader} sends each follower the history that it’s missing. For {missed}, that’s x=5.',
    },
    history: { say: '{missed} now has x=5, so its history matches the leader’s.' },
    alone: {
      say: 'In this cluster, the leader is cut off and hasn’t noticed. It stores x=5 on its own. Will that write survive?',
      next: 'Let’s see',
      ask: 'Ask what S5’s client has heard so far. It has heard nothing, because S5 can’t reply without a majority.',
    },
    meanwhile: { say: 'It won’t. The others have elected {leader} and committed x=7 at the same position.' },
    cut: {
      say: '{old} reconnects and syncs with the new leader. x=5 isn’t in that leader’s history, so {old} discards it.',
    },
    'like-raft': {
      say: 'Unlike in Raft, a Zab leader syncs a majority before it accepts any writes. A Raft leader repairs logs as it goes.',
    },
  },
} satisfies ChapterCaptions;
