export const chapterCaptions = {
  tryIt: 'Crash the leader at any point during a write. What could the client have heard by then?',
  parts: {
    before: '1. Before it arrives',
    alone: '2. In the leader’s log only',
    some: '3. On some followers',
    all: '4. On every server, unacknowledged',
    committed: '5. Committed, but only the leader knows',
    answer: '6. Committed, but the reply is lost',
  },
  steps: {
    'before-crash': {
      say: 'If the leader crashes mid-write, is the write lost? It depends on the timing. In the first case, {command} (“append a to x”) is still in flight when {dead} crashes.',
      ask: 'Ask the same two questions in each of the six cases: is the write lost, and what does the client know?',
    },
    'before-lead': {
      say: '{leader} is elected. It knows nothing about the write, and the client is still waiting for the old leader.',
    },
    'before-retry': { say: 'The client times out and retries. This time it asks {target}.' },
    'before-done': { say: 'The write is applied exactly once, and x is {value}. The crash only cost some time.' },
    'alone-append': {
      say: 'In the second case, the command is entry {entry} in {leader}’s log. But {leader} is cut off, so no other server will get it.',
    },
    'alone-crash': { say: '{dead} crashes. The only copy is on its disk, and the client waits.' },
    'alone-lead': {
      say: '{leader} is elected and appends its own entry at index {entry}, the same index where the old leader stored the write.',
    },
    'alone-done': {
      say: 'The client retries, and the command is committed as entry {entry}. Now x is {value}.',
      ask: 'Ask what happens to the copy on the crashed server’s disk. It gets deleted.',
    },
    'alone-gone': {
      say: '{actor} restarts. Its old entry {entry} conflicts with the leader’s, so it’s deleted. That’s safe, because it was never committed.',
    },
    'some-store': { say: 'In the third case, a partition lets entry {entry} reach {holder} but no other follower.' },
    'some-crash': {
      say: '{dead} crashes. {holder} has entry {entry}, and {others} don’t. Will it survive? That depends on who commits next.',
      ask: 'Ask who could win here. Then take over and have a different server win and commit, which erases the entry.',
    },
    'some-lead': {
      say: '{leader} wins, and it has entry {entry}. The entry still isn’t safe, because if {leader} crashed now, a server without it could win and overwrite it.',
      tryIt: 'Make S3 time out first. What happens to the entry?',
    },
    'some-commit': {
      say: '{leader} commits its own entry {own}, which commits entry {entry} too. Now x is {value}, but the client doesn’t know that yet.',
    },
    'some-twice': {
      say: 'The client retries, and {leader} appends {command} again. Now the log has {times} copies of the command.',
    },
    'some-once': {
      say: 'Even so, x is still {value}. Each request has a serial number, and the state machine has seen this one before.',
    },
    'all-store': {
      say: 'In the fourth case, {holders} all have entry {entry}, but {dead} crashed before any of their replies arrived.',
      ask: 'The entry is committed, but no server knows it. Ask how the next leader will find out.',
    },
    'all-lead': {
      say: '{leader} wins. Every log has entry {entry}, so it can’t be lost. But the new leader doesn’t know that, and it can’t count replicas for an entry from term {old}.',
    },
    'all-commit': {
      say: 'Once {leader}’s own entry {own} is on a majority, it knows that entry {entry} is committed too. The client still hasn’t been told.',
    },
    'all-once': {
      say: 'The client retries and gets a successful reply. The log has {times} copies of the command, but x is still {value}.',
    },
    committed: {
      say: 'In the fifth case, {leader} hears from a majority, commits entry {entry}, and replies. No follower knows about the commit yet.',
    },
    'committed-crash': { say: '{dead} crashes while its reply is still on the way to the client.' },
    'committed-told': {
      say: 'The client learns that its write succeeded. The only server that knew about the commit is down, but {holders} still have the entry.',
      ask: 'The client was told that its write succeeded, but the only server that knew is down. Ask whether the write is safe.',
    },
    'committed-lead': {
      say: '{leader} is elected. No server could have won without entry {entry}, because it reached a majority in its own term and a winner needs a majority’s votes.',
    },
    'committed-kept': {
      say: '{leader} commits it along with an entry of its own, and x is {value}. What the client was told is still true.',
    },
    'answer-lost': {
      say: 'In the last case, the write is committed and x is {value}, but the reply to the client is lost.',
    },
    'answer-all': {
      say: 'All {all} servers have now applied it, so x is {value} everywhere. Only the client doesn’t know.',
    },
    'answer-crash': { say: 'Now {dead} crashes, so the client can’t ask the same server again.' },
    'answer-retry': {
      say: 'The client retries with the new leader, {leader}, which appends {command} again. Now its log has {times} copies of the command.',
      ask: 'Ask how a bank would feel about a payment going through twice. Then point out the serial number.',
    },
    'answer-once': {
      say: 'x is {value}, as it should be. No matter when the leader crashes, serial numbers make it safe to retry.',
    },
  },
};
