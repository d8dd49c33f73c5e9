export const chapterCaptions = {
  tryIt: 'Under “Protocol options”, switch on the conflict hint. How many refusals does each follower need now?',
  parts: {
    diverged: 'A mess',
    repair: 'Repaired',
    commit: 'Committed',
  },
  steps: {
    logs: {
      say: 'Figure 7 of the paper, and what a mess. Next to {first}’s log, {short} lack entries, {long} have extra ones, and {other} have wrong ones.',
      ask: 'Give the audience a minute with the logs: who lacks entries, who has too many, who has others? Then ask how that can happen.',
    },
    leader: {
      say: '{leader} wins term {leaderTerm}. As in the paper’s figure, it appends no empty entry. It assumes that all logs are like its own: entry {next} would come next.',
    },
    probe: {
      say: 'Its first heartbeats ask everybody the same question: do you have entry {prev}, of term {prevTerm}?',
    },
    refused: {
      say: '{lacking} have no entry {prev}. {actor} does, but of term {own}. All of them refuse.',
      predict: {
        question: 'The others have entry {prev}, and extra entries after it. What happens to those now?',
        options: ['They stay', 'They are deleted'],
        right: 0,
      },
    },
    agreed: {
      say: '{both} have it and say yes. They may keep what comes after entry {prev}: so far, nothing contradicts it.',
    },
    a: {
      say: '{actor} was only missing entry {entry}. One step back, and its log is the leader’s.',
      ask: 'Ask before each repair where the two logs will meet. S7 is the hardest one.',
    },
    e: {
      say: '{actor}’s entry {conflict} was of term {mine}, the leader’s is of term {leaders}. The leader wins: from there on, {actor} has replaced its own.',
      tryIt: 'Crash the leader before the last log is repaired. Does the next one have to start over?',
    },
    b: {
      say: '{actor} was just behind. The logs met at entry {prev}, of term {term}, and the {count} after it came in one go.',
    },
    f: {
      say: '{actor} was the furthest off: the logs met only at entry {kept}. Its {lost} entries after that, which nobody else has, are deleted.',
    },
    met: {
      say: 'Every log now agrees with {leader}’s up to entry {match}; {longer} still have extra ones. {leader} never changed its own.',
    },
    own: {
      say: 'A client writes {command}. It becomes entry {last}, the first of term {leaderTerm}. But {both} have something else in that place.',
    },
    d: {
      say: 'Entry {entry} of {both}, of terms {old} and {gone}, contradicts the leader’s. Out it goes, with everything after it.',
      ask: 'Ask: entries were deleted. Had anybody been promised them? No: none of them was ever committed.',
    },
    commit: {
      say: 'All {all} logs are equal, and entry {last} is committed. You can explain Figure 7: the leader always wins.',
    },
  },
};
