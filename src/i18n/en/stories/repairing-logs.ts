export const chapterCaptions = {
  tryIt: 'Under “Rules”, turn on the conflict hint. How many requests does each follower reject now?',
  parts: {
    diverged: 'Inconsistent logs',
    repair: 'Repaired',
    commit: 'Committed',
  },
  steps: {
    logs: {
      say: 'In Figure 7 of the paper, cells show terms. Compared with {first}, {short} are missing entries, {long} have extra ones, and {other} have conflicting ones.',
      ask: 'Give the class a minute to find the missing, extra, and conflicting entries. Then ask how each could have happened.',
    },
    leader: {
      say: '{leader} wins term {leaderTerm}. As in the paper’s figure, it doesn’t append a no-op. It assumes that every log matches its own, so it sets each nextIndex to {next}.',
    },
    probe: {
      say: 'Its first heartbeats ask each follower whether it has entry {prev} from term {prevTerm}.',
    },
    refused: {
      say: '{lacking} have no entry {prev}. {actor} has one, but it’s from term {own}. They all reject the request.',
      predict: {
        question: 'The others have entry {prev}, plus extra entries after it. What happens to those now?',
        options: ['They stay', 'They are deleted'],
        right: 0,
      },
    },
    agreed: {
      say: '{both} have it, so they accept. They keep their entries after entry {prev} for now, because nothing conflicts with them yet.',
    },
    a: {
      say: '{actor} was only missing entry {entry}. The leader backs up once, and then their logs match.',
      ask: 'Before each repair, ask where the two logs will match. S7 is the hardest one.',
    },
    e: {
      say: '{actor}’s entry {conflict} was from term {mine}, but the leader’s is from term {leaders}. The leader’s log wins, so {actor} replaced everything from that index on.',
      tryIt: 'Crash the leader before the last log is repaired. Does the next one have to start over?',
    },
    b: {
      say: '{actor} was just behind. The logs matched at entry {prev}, from term {term}, and the next {count} entries arrived together.',
    },
    f: {
      say: '{actor} had diverged the most and matched only through entry {kept}. It deletes the {lost} entries after that, which no other server has.',
    },
    met: {
      say: 'Every log now matches {leader}’s through entry {match}, though {longer} still have extra entries. {leader} never changed its own log.',
    },
    own: {
      say: 'A client writes {command}. It becomes entry {last}, the first in term {leaderTerm}. But {both} have different entries at that index.',
    },
    d: {
      say: 'On {both}, entry {entry} is from terms {old} and {gone}, so it conflicts with the leader’s. They delete it and everything after it.',
      ask: 'Ask whether deleting these entries broke a promise to any client. It didn’t, because none of them was ever committed.',
    },
    commit: {
      say: 'All {all} logs are now identical, and entry {last} is committed. Whenever logs conflict, the leader’s log wins.',
    },
  },
};
