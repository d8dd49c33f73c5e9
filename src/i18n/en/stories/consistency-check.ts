export const chapterCaptions = {
  tryIt:
    'Write a few entries and crash the leader. After the election, restart the server that was down all along. How many requests does it reject before the logs match?',
  parts: {
    missing: 'Missed entries',
    back: 'Backing up',
    forward: 'Catching up',
  },
  steps: {
    crash: {
      say: '{dead} crashes. Its log is safe on disk and ends at entry {last}. How will it get the entries it’s about to miss?',
    },
    without: {
      say: 'The others don’t wait for {away}, because a majority is enough. They’ve now committed entry {commit}.',
      ask: 'Ask how the leader can find out which entries are missing.',
    },
    leader: {
      say: 'Now {dead} is down, and {leader} is the leader. It doesn’t know what {away} has, so it optimistically assumes that only entry {next} is missing.',
    },
    restart: {
      say: '{actor} is back. Its log ends at entry {own}, while {leader}’s ends at entry {last}.',
    },
    probe: {
      say: '{leader} sends {to} entry {entry} and identifies the one before it: entry {prev}, from term {prevTerm}. The paper calls these prevLogIndex and prevLogTerm.',
      predict: {
        question: '{to} has no entry {prev}. What does it do with entry {entry}?',
        options: ['It rejects it', 'It stores it'],
        right: 0,
      },
      tryIt: 'Select the message to S5 and duplicate it. Does that do any harm?',
      ask: 'Have the class call out “rejected” each time, then ask for a faster way. §5.3 suggests skipping a whole term.',
    },
    refuse: {
      say: '{actor} has no entry {prev}, so it rejects the request. A log must never have a gap.',
    },
    step: {
      say: '{leader} backs up, so its next request to {to} will start at entry {next} instead of {was}. That starting point is called nextIndex.',
    },
    again: {
      say: '{actor} doesn’t have entry {prev} either, so it rejects this request too.',
    },
    down: {
      say: 'After backing up {count} times, {leader} asks whether the follower has entry {prev}.',
    },
    meet: {
      say: 'It does, and the terms agree, so the logs match at entry {prev}. {actor} appends the next {count} entries all at once.',
    },
    match: {
      say: 'That one reply tells {leader} that {to}’s log matches its own through entry {match}. It records this as matchIndex.',
      ask: 'Ask why one matching entry proves that all the earlier ones match. Each of them passed the same check.',
    },
    matching: {
      say: 'As a result, if two logs have an entry with the same index and term, they also agree on every entry before it.',
    },
  },
};
