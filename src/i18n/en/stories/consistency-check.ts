export const chapterCaptions = {
  tryIt:
    'Write a few entries and crash the leader. Once there is a new one, restart the server that was down all along: how many refusals until the logs meet?',
  parts: {
    missing: 'Missed entries',
    back: 'Back, one by one',
    forward: 'Forward, all at once',
  },
  steps: {
    crash: {
      say: '{dead} crashes. Its log, safe on disk, ends at entry {last}. How will it ever get what it misses now?',
    },
    without: {
      say: 'The others don’t wait for {away}: a majority is enough. By now they have committed entry {commit}.',
      ask: 'Ask: how can the leader find out what is missing, if nobody tells it?',
    },
    leader: {
      say: '{dead} is down now, and {leader} leads. It can’t know what {away} has, so it hopes for the best: that only entry {next} is missing.',
    },
    restart: {
      say: '{actor} is back. Its log ends at entry {own}, {leader}’s at entry {last}.',
    },
    probe: {
      say: '{leader} offers {to} entry {entry}, and says what has to come right before it: entry {prev}, of term {prevTerm}. The paper calls these prevLogIndex and prevLogTerm.',
      predict: {
        question: '{to} has no entry {prev}. What does it do with entry {entry}?',
        options: ['It refuses it', 'It stores it'],
        right: 0,
      },
      tryIt: 'Click the message to S5 and duplicate it. Does that do any harm?',
      ask: 'Let the audience say “refused” each time. Then ask for a faster way: §5.3 suggests skipping a whole term.',
    },
    refuse: {
      say: '{actor} has no entry {prev}, so it refuses. A log must never have a hole.',
    },
    step: {
      say: 'So {leader} steps back: it will send {to} the log from entry {next} on, not from {was}. That starting point is called nextIndex.',
    },
    again: {
      say: '{actor} has no entry {prev} either. Refused again.',
    },
    down: {
      say: '{count} steps back, and {leader} has arrived at this question: do you have entry {prev}?',
    },
    meet: {
      say: 'Yes, and of the same term! The logs meet at entry {prev}. {actor} adds the {count} entries after it in one go.',
    },
    match: {
      say: 'That one yes tells {leader} everything: {to}’s log equals its own up to entry {match}. It notes that as matchIndex.',
      ask: 'Ask: why is one matching entry enough to know that all before it match? Each of them was checked in the same way.',
    },
    matching: {
      say: 'So if two logs have an entry with the same index and term, they agree on all before it. You can explain how gaps get filled. And wrong entries?',
    },
  },
};
