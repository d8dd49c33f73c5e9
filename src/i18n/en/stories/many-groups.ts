export const chapterCaptions = {
  tryIt: 'Choose a group above the cluster and write to it. Then isolate a server. Which groups need an election?',
  parts: {
    split: 'Three groups',
    spread: 'Spreading the leaders',
    crash: 'A crash',
    back: 'Catching up',
  },
  steps: {
    split: {
      say: 'Every write goes through the leader. If that’s too much for one server, you can split the data into {groups} groups (α, β, and γ) on the same {all} servers.',
      ask: 'Ask what limits a single group. It has one leader, and every write goes through one log.',
    },
    alpha: {
      say: '{leader} is the leader of group α and commits a write, so a/x is {value}. β and γ aren’t involved, because each group has its own log.',
    },
    beta: {
      say: '{leader} is the leader of β and commits b/x = {value}. Each group owns its own range of keys, so a/x is still {other}.',
    },
    load: {
      say: '{leader} is the leader of both β and γ, which is twice the work. To spread the load, it transfers leadership of γ to {heir}.',
      ask: 'Ask what decides where the leaders go. Raft leaves that to a scheduler, such as TiKV’s Placement Driver.',
    },
    spread: {
      say: '{leader} leads γ in term {leaderTerm}, {beta} leads β in term {betaTerm}, and {alpha} leads α. Every group has its own terms, votes, and timers.',
    },
    crash: {
      say: '{dead} crashes, and every group loses it at once. β loses its leader, while α and γ each lose a follower.',
      tryIt: 'Switch to group γ. Does any server there notice the crash, and when?',
      ask: 'Ask which groups need an election. Only the one that lost its leader does.',
    },
    on: {
      say: 'α keeps working. {leader} is still its leader, {count} of {all} servers are running, and entry {commit} is committed.',
    },
    wait: {
      say: 'Only β has to wait for a timeout, and {actor} becomes a candidate in term {actorTerm}. Group γ carries on under {gamma} in term {gammaTerm}.',
    },
    won: {
      say: '{leader} takes over β, while {alpha} and {gamma} led α and γ the whole time. If the crashed server had led every group, they all would have stalled.',
    },
    back: {
      say: '{back} restarts as a follower in every group. Its log for β ends at entry {has}, and {leader} sends it the rest as usual.',
    },
    same: {
      say: '{back} has caught up. CockroachDB and TiKV run thousands of groups like these.',
      ask: 'Ask how many heartbeats a thousand groups send. That’s why real systems let idle groups sleep.',
    },
  },
};
