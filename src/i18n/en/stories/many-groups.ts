export const chapterCaptions = {
  tryIt: 'Choose a group above the stage and write to it. Then isolate a server: which groups need an election?',
  parts: {
    split: 'Three groups',
    spread: 'Leaders spread out',
    crash: 'A crash',
    back: 'Back in all',
  },
  steps: {
    split: {
      say: 'Every write goes through the leader. Too much for one server? Then split the data into {groups} groups, α, β and γ, on the same {all} servers.',
      ask: 'Ask what limits a single group. One leader, and one log in one order.',
    },
    alpha: {
      say: 'In α, {leader} leads and commits a write: a/x is {value}. β and γ notice nothing: each group has its own log.',
    },
    beta: {
      say: 'In β, {leader} leads, and commits b/x = {value}. Each group keeps its own range of keys, so a/x is still {other}.',
    },
    load: {
      say: '{leader} leads β, and γ as well: twice the work. So it hands γ over to {heir}. That is how the load is spread.',
      ask: 'Ask who decides where the leaders are. Not Raft: a scheduler above it, such as TiKV’s Placement Driver.',
    },
    spread: {
      say: '{leader} leads γ in term {leaderTerm}, {beta} leads β in term {betaTerm}, and {alpha} leads α. Every group has its own terms, votes and timers.',
    },
    crash: {
      say: '{dead} crashes. It is one machine, so every group loses it: β its leader, α and γ just a follower.',
      tryIt: 'Go to γ here. Does anybody in it notice, and when?',
      ask: 'Ask for each group whether it needs an election. Only the one that lost its leader.',
    },
    on: {
      say: 'α carries on at once. {leader} leads it, {count} of {all} servers are running, and entry {commit} is committed.',
    },
    wait: {
      say: 'Only β has to wait for a timer: {actor} becomes a candidate in term {actorTerm}. In γ, {gamma} goes on leading term {gammaTerm}, undisturbed.',
    },
    won: {
      say: '{leader} leads β. {alpha} and {gamma} led α and γ all along. Had one server led all of them, everything would have stopped.',
    },
    back: {
      say: '{back} is back, as a follower in every group. In β its log ends at entry {has}; {leader} brings it the rest, as always.',
    },
    same: {
      say: '{back} has caught up. CockroachDB and TiKV run thousands of such groups. But why do healthy leaders get replaced?',
      ask: 'Ask how many heartbeats a thousand groups send. That is why real systems let idle groups sleep.',
    },
  },
};
