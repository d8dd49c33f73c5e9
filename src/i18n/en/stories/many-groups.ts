export const chapterCaptions = {
  tryIt: 'Choose a group above the cluster and write to it. Then isolate a server. Which groups need an election?',
  parts: {
    split: 'Three groups',
    spread: 'Spreading the leaders',
    crash: 'A crash',
    back: 'A restart',
  },
  steps: {
    split: {
      say: 'One leader can handle only so many writes. **Multi-Raft** splits the keys among groups. Here, {groups} groups run on the same {all} machines.',
      ask: 'Ask what limits a single group. It has one leader, and every write goes through one log.',
    },
    alpha: { say: 'Each group is a complete Raft cluster with its own log. A write to a/x involves only group α.' },
    beta: { say: 'Each group has its own leader and its own log, so writes to different groups commit independently.' },
    load: {
      say: '{leader} leads both β and γ, which is twice the work. To spread the load, it will hand γ over to {heir}.',
      ask: 'Ask what decides where the leaders go. Raft leaves that to a scheduler, such as TiKV’s Placement Driver.',
    },
    spread: {
      say: '{leader} wins, and now each group’s leader is on a different machine. The other groups’ terms don’t change.',
    },
    crash: {
      say: 'When a machine crashes, every group loses a server at once. β loses its leader, while α and γ each lose only a follower.',
      tryIt: 'Switch to group γ. Does any server there notice the crash, and when?',
      ask: 'Ask which groups need an election. Only the one that lost its leader does.',
    },
    on: { say: 'α still has its leader and a majority, so it keeps committing writes.' },
    wait: { say: 'Only β needs an election. {actor} times out there and becomes a candidate.' },
    won: {
      say: 'Only β needs an election, which {leader} wins. If the crashed machine had led every group, they all would have stalled.',
    },
    back: { say: '{back} restarts as a follower in every group.' },
    same: {
      say: '{back} comes back as a follower in every group. CockroachDB and TiKV run thousands of groups like these.',
      ask: 'Ask how many heartbeats a thousand groups send. That’s why real systems let idle groups sleep.',
    },
  },
};
