export const chapterCaptions = {
  tryIt: 'Crash the leader at a moment of your own choice during a write. What may the client have heard by then?',
  parts: {
    before: '1. Before it arrives',
    alone: '2. In the leader’s log only',
    some: '3. On some followers',
    all: '4. On all, not acknowledged',
    committed: '5. Committed, only the leader knows',
    answer: '6. Committed, the client not told',
  },
  steps: {
    'before-crash': {
      say: 'The leader crashes mid-write. Is the write lost? That depends. First: {command}, “append a to x”, is still on its way when {dead} crashes.',
      ask: 'Ask the same two questions at each of the six moments: is the write lost, and what does the client know?',
    },
    'before-lead': {
      say: '{leader} is elected. It knows nothing of the write, and the client is still waiting for the old leader.',
    },
    'before-retry': { say: 'No answer for too long, so the client tries again. This time it asks {target}.' },
    'before-done': { say: 'Done, and done once: x is {value}. The crash cost some time, and nothing else.' },
    'alone-append': {
      say: 'Second moment: the command is entry {entry} in {leader}’s log. But {leader} is cut off, and nobody else will get it.',
    },
    'alone-crash': { say: '{dead} crashes. The only copy is on its disk, and the client waits.' },
    'alone-lead': {
      say: '{leader} is elected, and puts an entry of its own in place {entry}: just where the old leader has the lost one.',
    },
    'alone-done': {
      say: 'The client tried again, and the command is committed as entry {entry}: x is {value}.',
      ask: 'Ask: what becomes of the copy on the crashed server’s disk? It is deleted.',
    },
    'alone-gone': {
      say: '{actor} is back. Its old entry {entry} contradicts the leader’s and is deleted. Nobody had been promised anything.',
    },
    'some-store': { say: 'Third moment: because of a cut, entry {entry} reaches {holder}, but no other follower.' },
    'some-crash': {
      say: '{dead} crashes. {holder} has entry {entry}, and {others} don’t. Will it survive? That depends on who commits next.',
      ask: 'Ask who could win here. Then take over, let another server win and commit, and the entry is gone.',
    },
    'some-lead': {
      say: '{leader} wins, and has entry {entry}. Still it is not safe: if {leader} crashed now, a server without it could win and replace it.',
      tryIt: 'Let S3 time out first. What becomes of the entry?',
    },
    'some-commit': {
      say: '{leader} commits its own entry {own}, and entry {entry} with it: x is {value}. The client doesn’t know yet.',
    },
    'some-twice': {
      say: 'So the client asks again, and {leader} appends {command} again. Now there are {times} of them in the log!',
    },
    'some-once': {
      say: 'And yet x is {value}, not doubled. Each request has a serial number, and the state machine has seen this one before.',
    },
    'all-store': {
      say: 'Fourth moment: {holders} all have entry {entry}. But {dead} crashed before a single reply reached it.',
      ask: 'Ask: every server has the entry. Why is it not committed yet? Figure 8 is the reason.',
    },
    'all-lead': {
      say: '{leader} wins. Every log has entry {entry}, so it can’t be lost. But no leader knows that yet, and copies from the old term {old} are not counted.',
    },
    'all-commit': {
      say: 'Once {leader}’s own entry {own} is on a majority, entry {entry} is committed with it. It’s done, but nobody has said so.',
    },
    'all-once': {
      say: 'The client asks again, and hears: done. There are {times} of them in the log, and x is {value} all the same.',
    },
    committed: {
      say: 'Fifth moment: {leader} has heard from a majority, commits entry {entry} and answers. No follower knows that yet.',
    },
    'committed-crash': { say: '{dead} crashes, with its answer still on the way to the client.' },
    'committed-told': {
      say: 'The client hears: done. The only server that knew is down. But {holders} do have the entry.',
      ask: 'Ask: the client was told “done”, and the only server that knew is down. Can that go well?',
    },
    'committed-lead': {
      say: '{leader} is elected. Nobody could have won without the committed entry {entry}: it reached a majority in its own term, and a majority has to vote.',
    },
    'committed-kept': {
      say: '{leader} commits it along with an entry of its own: x is {value}. What the client was told is still true.',
    },
    'answer-lost': {
      say: 'Last moment: the write is committed, and x is {value}. But the answer to the client gets lost.',
    },
    'answer-all': {
      say: 'By now all {all} servers have applied it: x is {value} everywhere. Only the client doesn’t know.',
    },
    'answer-crash': { say: 'And now {dead} crashes: the server that had answered can’t be asked again.' },
    'answer-retry': {
      say: 'The client asks the new leader, {leader}, which appends {command} once more. Now its log has {times} of them.',
      ask: 'Ask what a bank would say to a payment that is carried out again. Then show the serial number.',
    },
    'answer-once': {
      say: 'x is {value}, as it should be: with serial numbers, asking again is safe. You can explain what a crash does to a write.',
    },
  },
};
