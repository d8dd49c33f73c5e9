export const chapterCaptions = {
  tryIt: 'Crash the leader at any point during a write. What could the client have heard by then?',
  words: { 1: 'milk', a: 'tea' },
  parts: {
    before: '1. Before it arrives',
    alone: '2. On the leader only',
    some: '3. On some followers',
    all: '4. On every server',
    committed: '5. Just committed',
    answer: '6. The reply is lost',
  },
  steps: {
    'before-crash': {
      say: 'A client adds “tea” to a list. If the leader crashes, is that write lost? First, suppose that {dead} crashes before the request arrives.',
      ask: 'Ask the same two questions in each of the six cases: is the write lost, and what does the client know?',
    },
    'before-lead': {
      say: '{leader} wins. It knows nothing about the write, and the client is still waiting for the old leader.',
    },
    'before-retry': { say: 'The client times out and retries with a different server.' },
    'before-done': {
      say: 'The client retries until it finds the new leader, which adds the write after its usual empty **no-op** entry. The crash only cost some time.',
    },
    'alone-append': {
      say: 'This time the write reaches {leader}’s log. But {leader} is cut off, so no other server will get it.',
    },
    'alone-crash': {
      say: 'The leader could also be cut off and crash a moment later, while its own log has the only copy of the write.',
    },
    'alone-lead': { say: '{leader} wins without ever having seen the write.' },
    'alone-done': {
      say: 'The new leader never saw that copy. The client retries, and the write commits as a new entry.',
      ask: 'Ask what happens to the copy on the crashed server’s disk. It gets deleted.',
    },
    'alone-gone': {
      say: '{actor} restarts and deletes its old copy, which conflicts with the leader’s log. That’s safe, because that copy never committed.',
    },
    'some-store': { say: 'This time, a partition lets the write reach {holder} but no other follower.' },
    'some-crash': {
      say: 'What if a partition lets the write reach just one follower before {dead} crashes? It may survive, depending on who wins and commits next.',
      ask: 'Ask who could win here. Then take over and have a different server win and commit, which erases the entry.',
    },
    'some-lead': {
      say: '{leader} wins, and it has the entry. That still isn’t safe, because if {leader} crashed now, a server without it could win.',
      tryIt: 'Make S3 time out first. What happens to the entry?',
    },
    'some-commit': {
      say: 'Here the network heals and {leader} wins. When it commits its no-op, the write commits too, though the client doesn’t know that.',
    },
    'some-twice': { say: 'So the client retries, and {leader} appends the same command again.' },
    'some-once': {
      say: 'Both copies have the same **serial number**, so the state machine skips the second one. The write takes effect once.',
    },
    'all-store': {
      say: 'Now suppose that every follower stores the write, but {dead} crashes before any acknowledgment arrives.',
      ask: 'The entry is committed, but no server knows it. Ask how the next leader will find out.',
    },
    'all-lead': {
      say: '{leader} wins. The entry can’t be lost, but {leader} doesn’t know that, and it can’t count replicas for an entry from an earlier term.',
    },
    'all-commit': {
      say: 'Whichever server wins has the write, so it can’t be lost. The new leader only finds that out when its own no-op commits.',
    },
    'all-once': { say: 'The client retries and gets its reply. Once again, the state machine skips the second copy.' },
    committed: {
      say: 'This time {leader} hears from a majority, commits the write, and replies. No follower knows about the commit yet.',
    },
    'committed-crash': {
      say: 'What if {dead} crashes right after it commits and replies? Each follower’s commitIndex shows that it doesn’t know about the commit.',
    },
    'committed-told': {
      say: 'The client learns that its write succeeded. The followers all store the entry, though none of them knows that it’s committed.',
      ask: 'The client was told that its write succeeded, but the only server that knew is down. Ask whether the write is safe.',
    },
    'committed-lead': {
      say: '{leader} wins. No server could have won without the entry, because it reached a majority in its own term.',
    },
    'committed-kept': {
      say: 'The write is safe anyway. Only a server that has it can win an election, so what the client was told stays true.',
    },
    'answer-lost': {
      say: 'In the last case, the leader commits the write, but the reply gets lost. To the client, this seems just like the first case.',
    },
    'answer-all': { say: 'Every server has now applied the write. Only the client doesn’t know.' },
    'answer-crash': { say: 'Now {dead} crashes, so the client can’t ask the same server again.' },
    'answer-retry': {
      say: 'The client retries with the new leader, which appends the command again.',
      ask: 'Ask how a bank would feel about a payment going through twice. Then point out the serial number.',
    },
    'answer-once': {
      say: 'The old leader is gone, but the new leader recognizes the retry. Whenever a leader crashes, serial numbers make it safe to try again.',
    },
  },
};
