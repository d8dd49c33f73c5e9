export const chapterCaptions = {
  tryIt:
    'Back in (c), let the old entry reach a majority. Find a way to lose it all the same, and then one that makes it safe.',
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
      say: '(a) Can an entry reach a majority and still get lost? Watch entry {entry} of {leader}, which leads term {leaderTerm}. After a cut, only {holders} have it.',
      ask: 'Say that you are going to lose an entry that is on a majority. Ask who believes it.',
    },
    'a-crash': { say: '{dead} crashes. Of the servers still running, only {holder} has the entry.' },
    b: {
      say: '(b) {leader} wins term {leaderTerm}. {voters} vote for it, because its log is as good as theirs. As in the paper’s figure, new leaders append no empty entry here.',
    },
    'b-entry': {
      say: '{leader} takes a write, also as entry {entry}. Now entry {entry} is of term {leaderTerm} here, but of term {other} elsewhere.',
      ask: 'Ask: the same place holds different entries now. Is Raft broken? No, neither of them is committed.',
    },
    'b-crash': { say: '{dead} crashes too, before anybody has a copy of its entry.' },
    c: {
      say: '(c) {leader} is back and wins term {leaderTerm}. It still has its old entry {entry}, of term {old}.',
    },
    'c-copy': {
      say: 'It carries on copying. {actor} stores entry {entry} as well: that makes {copies} of {all} servers, a majority.',
      predict: { question: 'Is entry {entry} committed once the leader knows that?', options: ['Yes', 'No'], right: 1 },
    },
    'c-held': {
      say: '{leader} knows of {copies} copies. Committed? No! It may only count copies of entries from its own term, {leaderTerm}. This one is of term {old}.',
    },
    'c-own': {
      say: '{leader} appends an entry of its own term, entry {entry}. But it has just been cut off, and nobody gets it.',
    },
    'd-crash': {
      say: '{dead} crashes again. Entry {entry} is on {holders}, and on {dead}’s disk: a majority of all servers. Surely it is safe?',
      predict: { question: 'Can a server without this entry still win?', options: ['Yes', 'No'], right: 0 },
      ask: 'Let everybody settle on an answer here: is the entry safe? Only then go on.',
    },
    d: {
      say: '(d) And yet {leader} wins term {leaderTerm}! {voters} vote for it: its last entry is of term {own}, theirs are only of term {theirs}.',
      ask: 'Ask which vote made this possible. It was a correct one: the later last term is newer.',
    },
    'd-gone': {
      say: '{actor} has to follow {leader}’s log. Entry {entry} of term {old} is deleted, and that of term {fresh} takes its place.',
    },
    'd-all': {
      say: '{actor} loses it, too. It was on a majority, and it is gone! No harm done, though: nobody had ever called it committed.',
    },
    again: {
      say: 'Back to (c): entry {entry}, of term {old}, is on {holders}, but not committed. What would make it safe?',
    },
    'e-own': {
      say: '(e) This time, an entry of {leader}’s own term {leaderTerm} gets through: {holders} store entry {entry}.',
    },
    e: {
      say: 'Entry {own} is of the leader’s own term, so its copies count: committed. And entry {old} with it, because it comes before.',
    },
    'e-refuse': {
      say: '{dead} crashes, and {candidate} becomes a candidate, just as in (d). But {actor}’s log now ends in term {own}, {candidate}’s only in term {theirs}. No vote!',
      ask: 'Ask what is different from (d). Only the term of the last entry, and that is enough.',
    },
    'e-safe': {
      say: '{candidate} gets {votes} of {all} votes and can’t win. Nobody can overwrite entry {entry} any more. That is what the rule waits for.',
    },
    off: {
      say: 'And without the rule? Back to (c), but here a leader counts copies of any term. {holders} have entry {entry}.',
    },
    'off-commit': {
      say: 'With the rule off, {leader} counts {copies} copies of entry {entry}, takes it for committed and applies it: x is {value}.',
    },
    'off-gone': {
      say: 'Then, as in (d), {dead} crashes, {leader} wins, and {actor} deletes entry {entry}. But this time it had been called committed!',
      ask: 'Ask what this means for a client that was told “done”.',
    },
    'off-broken': {
      say: 'On {leader}, entry {entry} sets x to {value}. On {old}, it had set x to {before}! You can explain Figure 8 now.',
    },
  },
};
