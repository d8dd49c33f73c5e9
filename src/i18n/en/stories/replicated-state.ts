export const chapterCaptions = {
  tryIt:
    'Write something, crash the new leader too, then restart one of the crashed servers. Is your value still there?',
  parts: {
    copies: 'Copies',
    order: 'One order',
    crash: 'A crash',
  },
  steps: {
    alone: {
      say: 'If a value is on only one server, it’s gone when that server fails. Here, {all} servers keep the same data so that one of them can crash.',
    },
    asks: {
      say: 'A client sends {command} to {leader}, the leader. All changes go through one server, which puts them in a single order.',
    },
    log: { say: '{leader} doesn’t touch x yet. It first appends the command to its log as entry {last}.' },
    send: { say: 'Then it sends the entry to {others}. Raft replicates the log rather than the values themselves.' },
    safe: {
      say: 'The entry has been acknowledged by {copies} of {all} servers, so no single crash can lose it. {leader} applies it, and x is {value}.',
      tryIt: 'Crash {leader} now. Who still has the entry, and is it ever applied?',
    },
    follow: {
      say: 'The followers apply the same entry and get the same result, so x is {value} everywhere.',
    },
    order: {
      say: '{first} arrives, followed right away by {second}. The log puts them in the same order for every server.',
    },
    same: { say: 'The same log produces the same state, so x is {x} and y is {y} on all {all} servers.' },
    crash: { say: '{dead} crashes, and what it had in memory is gone. {rest} still hold every entry and every value.' },
    lead: { say: '{leader} is elected in its place: {majority} of {all} servers voted for it, which is enough.' },
    read: { say: 'The client asks {target} for x. The server that handled its writes is down.' },
    answer: { say: 'The answer is {value}, the last value written. The cluster lost a server but no data.' },
  },
};
