export const chapterCaptions = {
  tryIt: 'Under “Rules”, turn on the conflict hint. How many requests does each follower reject now?',
  parts: {
    diverged: 'Inconsistent logs',
    repair: 'Repairing them',
    commit: 'Committing',
  },
  steps: {
    logs: {
      say: 'This is Figure 7 of the paper, where each cell shows its term. {first} is about to be elected, and no other log matches its own.',
      ask: 'Give the class a minute to find the missing, extra, and conflicting entries. Then ask how each could have happened.',
    },
    leader: {
      say: '{leader} wins term {leaderTerm}. As in Figure 7, we leave out its no-op. It guesses that every log matches, so each **nextIndex** starts at {next}.',
    },
    probe: {
      say: 'The new leader doesn’t know its followers’ logs, so its first heartbeats ask whether they have entry {prev} from term {prevTerm}.',
    },
    refused: {
      say: '{count} followers reject the request, because their entry {prev} is missing or from a different term.',
      predict: {
        question: 'The other followers have extra entries. What happens to those?',
        options: ['They stay', 'They’re deleted'],
        right: 0,
      },
    },
    agreed: {
      say: 'They stay for now. A follower deletes entries only when they **conflict** with the leader’s, and the leader has nothing at those indexes.',
    },
    a: {
      say: '{actor} was only missing entry {entry}. The leader backs up one step and sends it.',
      ask: 'Before each repair, ask where the two logs will match. S7 is the hardest one.',
    },
    e: {
      say: 'The leader backs up until the logs agree. From index {conflict} on, {actor}’s entries had the wrong term, so the leader overwrites them.',
      tryIt: 'Crash the leader before the last log is repaired. Does the next one have to start over?',
    },
    b: {
      say: '{actor} was only behind, so it has nothing to delete. Once the logs agree at entry {prev}, the other {count} arrive in one request.',
    },
    f: {
      say: '{actor} agreed with the leader only through entry {kept}. No other server had the {lost} entries after that, and the leader overwrites them all.',
    },
    met: {
      say: 'Every log now matches the leader’s through entry {match}, though {longer} still have their extra entries.',
    },
    own: {
      say: 'Now a client’s write becomes the leader’s entry {last}. {both} have entries from older terms at that index.',
    },
    d: {
      say: 'That’s a conflict, so they finally delete their extra entries. Those never committed, so no client was promised anything.',
      ask: 'Ask whether deleting these entries broke a promise to any client. It didn’t, because none of them was ever committed.',
    },
    commit: {
      say: 'Entry {last} commits, along with everything before it. All {all} logs are identical, and the leader only ever appended to its own.',
    },
  },
};
