export const chapterCaptions = {
  tryIt: 'In the first cluster, one server is still down. Restart it too. What does it need in order to catch up?',
  parts: {
    gone: 'One server left',
    survivor: 'A new cluster',
  },
  steps: {
    stored: {
      say: 'While {away} is down, the other servers commit x←{value}, and the client is told that its write succeeded.',
      ask: 'Ask what a lone server should do. Waiting is correct, even though it doesn’t help anyone.',
    },
    gone: { say: 'Now {dead} crash too, so no server is running.' },
    back: { say: 'Only {back} restarts, and it doesn’t have the write.' },
    alone: {
      say: '{actor} comes back, but the others have crashed, so it can’t get a majority. The cluster has **lost quorum** and needs an operator.',
    },
    mended: {
      say: 'The first option is to repair one of the failed servers. {back} restarts with the write still on its disk.',
    },
    repaired: {
      say: 'Now a majority is running, and {leader} wins because its log is the more up-to-date one.',
    },
    kept: {
      say: 'A read of x returns {value}, so the write has survived. Try this first, because it’s the only option that’s sure to lose nothing.',
    },
    survivor: {
      say: 'Now suppose the other disks couldn’t be saved. You can override Raft and force a cluster of one, where {leader} wins with just its own vote.',
    },
    lacks: {
      say: '{leader} accepts writes again, but it never had x←{lost}. That write was committed and acknowledged, and now it’s permanently lost.',
      ask: 'Ask what the operators must tell their users now. Some acknowledged writes are gone.',
    },
    grown: {
      say: 'Then you add empty machines, which take the names {names}. Restoring a backup works the same way, but loses every write since the backup.',
    },
    never: {
      say: 'The new machines are working. If the original ones ever turn up, keep them off, or they’d form a second cluster under the same names.',
    },
  },
};
