export const chapterCaptions = {
  tryIt: 'In the first cluster, one server is still down. Restart it too. What does it need in order to catch up?',
  parts: {
    gone: 'One server left',
    survivor: 'A new cluster',
  },
  steps: {
    stored: {
      say: '{holders} stored the write, which makes a majority. x is {value}, and the client has been told so. {away} was down at the time.',
      ask: 'Ask what a lone server should do. Waiting is correct, even though it doesn’t help anyone.',
    },
    gone: { say: 'Now {dead} crash too. No server is running.' },
    back: { say: 'Only {back} restarts, and it doesn’t have the write.' },
    alone: {
      say: '{actor} keeps asking for votes but can never win, because it needs {majority} of {all}. Raft can’t recover from this without an operator’s help.',
    },
    repaired: {
      say: 'The first option is to repair one of the other servers. {leader} still has the write on its disk and wins the election, so nothing is lost.',
    },
    kept: {
      say: 'x is {value}, as the client was told. Try this first, because it’s the only option that’s sure to lose nothing.',
    },
    survivor: {
      say: 'If the other disks can’t be saved, start a new cluster from the survivor. {leader} is its only member, so its own vote is enough.',
    },
    lacks: {
      say: '{leader} accepts writes again, but x is {value}. The latest write to x was acknowledged, and now it’s lost because this server never had it.',
      ask: 'Ask what the operators must tell their users now. Some acknowledged writes are gone.',
    },
    grown: {
      say: 'With the new servers {fresh}, there are {count} members again. Restoring a backup works the same way, but you lose every write since the backup.',
    },
    never: {
      say: 'Writes work again, and x is {value}. Never restart the old servers. They still have the old configuration and would form a second cluster.',
    },
  },
};
