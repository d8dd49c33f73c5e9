export const chapterCaptions = {
  tryIt:
    'Back in (c), let the old entry reach a majority. Find a way to lose it anyway, and then a way to make it safe.',
  parts: {
    a: '(a) Term 2',
    b: '(b) Term 3',
    c: '(c) Term 4',
    d: '(d) Term 5: overwritten',
    committed: '(e) Or committed',
    unsafe: 'Without the rule',
  },
  steps: {
    a: {
      say: '(a) As in the paper, each cell shows its term. {leader} appends entry {entry} in term {leaderTerm}, but a partition lets it reach only one follower.',
      ask: 'Tell the class that you’re going to lose an entry that’s on a majority, and ask who believes you.',
    },
    'a-crash': { say: '{dead} crashes before the entry can commit.' },
    b: {
      say: '(b) With the old leader down, {leader} wins term {leaderTerm}. Its voters never saw entry {entry}, so its log is as up-to-date as theirs.',
    },
    'b-entry': {
      say: '{leader} appends a different entry {entry}, which doesn’t reach anyone. As in the paper’s figure, new leaders don’t append a no-op.',
      ask: 'Two different entries now have the same index. Ask whether Raft is broken. It isn’t, because neither one is committed.',
    },
    'b-crash': { say: '{dead} crashes too, before it can replicate its entry.' },
    c: {
      say: '(c) With {dead} down, {leader} comes back. It loses term {taken}, whose votes are already cast, but wins term {leaderTerm}. It still has its entry from term {old}.',
    },
    'c-copy': {
      say: 'Despite a new partition, {leader} replicates that old entry again, and now a majority stores it.',
      predict: { question: 'Is entry {entry} committed once the leader knows that?', options: ['Yes', 'No'], right: 1 },
    },
    'c-held': {
      say: 'It isn’t. Under the **commit rule**, a leader counts replicas only for entries from its current term, and this one is from term {old}.',
    },
    'c-own': { say: '{leader} appends an entry in its own term, but it’s cut off, so no other server receives it.' },
    'd-crash': {
      say: '{dead} crashes before it can replicate any entry from its own term. A majority still stores entry {entry}.',
      predict: { question: 'Can a server without this entry still win?', options: ['Yes', 'No'], right: 0 },
      ask: 'Before you continue, have everyone decide whether the entry is safe.',
    },
    d: {
      say: '(d) It can. {leader} loses term {taken}, whose votes are already cast. But it wins term {leaderTerm}, because no voter’s log ends in a later term than its own.',
      ask: 'Ask which vote made this possible. That vote was correct, because a log with a later last term is more up-to-date.',
    },
    'd-gone': { say: '{actor} has to match the new leader’s log, so it deletes its entry from term {old}.' },
    'd-all': {
      say: '{leader} overwrites an entry that a majority had stored. That’s safe only because no leader ever treated it as committed.',
    },
    again: {
      say: 'Go back to (c), where a majority stores entry {entry} but it isn’t committed. What would make it safe?',
    },
    'e-own': { say: 'This time, {leader} manages to replicate an entry from its current term.' },
    e: {
      say: '(e) An entry from the leader’s own term reaches a majority, so it commits. Entry {old} comes before it, so that commits too.',
    },
    'e-refuse': {
      say: '{dead} crashes, and {candidate} runs again, as in (d). But {actor}’s log now ends in a later term, so {actor} votes no.',
      ask: 'Ask what’s different from (d). Only the term of the last entry has changed, and that’s enough.',
    },
    'e-safe': {
      say: 'Now even if the leader crashes, {candidate} loses. A majority of the logs end in a later term than its own, so entry {entry} is safe.',
    },
    off: {
      say: 'What happens without the rule? We’re back at (c), but now a leader counts replicas for entries from any term.',
    },
    'off-commit': {
      say: 'A majority stores entry {entry}, so with the rule off, {leader} treats it as committed and applies it.',
    },
    'off-gone': {
      say: 'Then, as in (d), {leader} wins on its second try and overwrites entry {entry}. But this time, that entry had committed.',
      ask: 'Ask what this means for a client that was told that its write succeeded.',
    },
    'off-broken': {
      say: '{leader} applies a different entry {entry} than {old} did. The state machines have diverged, which is what the commit rule prevents.',
    },
  },
};
