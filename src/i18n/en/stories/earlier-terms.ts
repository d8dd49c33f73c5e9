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
      say: '(a) Can an entry reach a majority and still be lost? {leader}, the leader in term {leaderTerm}, appends entry {entry}. Because of a partition, only {holders} have it.',
      ask: 'Tell the class that you’re going to lose an entry that’s on a majority, and ask who believes you.',
    },
    'a-crash': { say: '{dead} crashes. Of the servers still running, only {holder} has the entry.' },
    b: {
      say: '(b) {leader} wins term {leaderTerm}. {voters} vote for it because its log is as up-to-date as theirs. As in the paper’s figure, new leaders don’t append a no-op.',
    },
    'b-entry': {
      say: '{leader} appends a write at index {entry} too. Its entry {entry} is from term {leaderTerm}, while the other one is from term {other}.',
      ask: 'Two different entries now have the same index. Ask whether Raft is broken. It isn’t, because neither one is committed.',
    },
    'b-crash': { say: '{dead} crashes too, before it can replicate its entry.' },
    c: {
      say: '(c) {leader} is back and wins term {leaderTerm}. It still has its old entry {entry}, from term {old}.',
    },
    'c-copy': {
      say: 'It resumes replicating that entry. Once {actor} stores entry {entry}, it’s on {copies} of the {all} servers, which is a majority.',
      predict: { question: 'Is entry {entry} committed once the leader knows that?', options: ['Yes', 'No'], right: 1 },
    },
    'c-held': {
      say: '{leader} knows about {copies} replicas, but it can’t commit the entry. It counts replicas only for entries from its current term, {leaderTerm}, and this one is from term {old}.',
    },
    'c-own': {
      say: '{leader} appends entry {entry} in its own term. But it has just been cut off, so no other server receives it.',
    },
    'd-crash': {
      say: '{dead} crashes again. Entry {entry} is on {holders} and on {dead}’s disk, so a majority still stores it. Is it safe?',
      predict: { question: 'Can a server without this entry still win?', options: ['Yes', 'No'], right: 0 },
      ask: 'Before you continue, have everyone decide whether the entry is safe.',
    },
    d: {
      say: '(d) {leader} wins term {leaderTerm} anyway. {voters} vote for it because its last entry is from term {own}, and theirs are from term {theirs}.',
      ask: 'Ask which vote made this possible. That vote was correct, because a log with a later last term is more up-to-date.',
    },
    'd-gone': {
      say: '{actor} has to match {leader}’s log. It deletes its entry {entry} from term {old} and replaces it with the one from term {fresh}.',
    },
    'd-all': {
      say: '{actor} deletes it too. The entry was on a majority, and now no running server has it. That’s still safe, because it was never committed.',
    },
    again: {
      say: 'Let’s go back to (c). Entry {entry}, from term {old}, is on {holders} but isn’t committed. What would make it safe?',
    },
    'e-own': {
      say: '(e) This time, {leader} manages to replicate an entry from its current term, {leaderTerm}. {holders} store entry {entry}.',
    },
    e: {
      say: 'Entry {own} is from the leader’s own term, so reaching a majority commits it. Entry {old} comes before it, so it’s committed too.',
    },
    'e-refuse': {
      say: '{dead} crashes, and {candidate} becomes a candidate, just as in (d). But {actor}’s log now ends in term {own} and {candidate}’s in term {theirs}, so {actor} votes no.',
      ask: 'Ask what’s different from (d). Only the term of the last entry has changed, and that’s enough.',
    },
    'e-safe': {
      say: '{candidate} gets {votes} of {all} votes and can’t win. No leader can overwrite entry {entry} now, which is exactly what the commit rule waits for.',
    },
    off: {
      say: 'What happens without the rule? We’re back at (c), but now a leader counts replicas for entries from any term. {holders} have entry {entry}.',
    },
    'off-commit': {
      say: 'With the rule off, {leader} counts {copies} replicas of entry {entry}, treats it as committed, and applies it. Now x is {value}.',
    },
    'off-gone': {
      say: 'Then, as in (d), {dead} crashes, {leader} wins, and {actor} deletes entry {entry}. But this time the entry had been committed.',
      ask: 'Ask what this means for a client that was told that its write succeeded.',
    },
    'off-broken': {
      say: 'Entry {entry} sets x to {value} on {leader}, but it set x to {before} on {old}. The state machines have diverged, which is what the commit rule prevents.',
    },
  },
};
