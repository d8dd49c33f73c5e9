export const chapterCaptions = {
  tryIt: 'Cut the leader off, let the others elect a new one, then heal. Which message makes the old one step down?',
  parts: { roles: 'Three roles', clock: 'Terms go on', yield: 'The old term yields' },
  steps: {
    quiet: {
      say: 'Whom to believe, if several claim to lead? Back to the start: {all} followers, who only answer. Each rim shows how long it waits.',
    },
    candidate: {
      say: '{actor}’s patience has run out. It starts an election for a new term, term {actorTerm}: it becomes a candidate and votes for itself.',
    },
    requests: {
      say: '{actor} asks for votes. Every message says which term its sender is in: these {count} say term {actorTerm}.',
      tryIt: 'Crash S2 while its requests fly. Who becomes a candidate next, and in which term?',
      ask: 'Ask why a vote needs a number. Without it, nobody could tell an old vote from a new one.',
    },
    adopts: {
      say: '{actor} was still in term {old}. A server that hears of a newer term moves on to it at once. The paper calls this number currentTerm.',
    },
    leader: {
      say: '{votes} of {all} votes: {leader} leads term {leaderTerm}. Nobody votes twice in a term, so nobody else can lead it.',
    },
    cut: {
      say: 'Now {leader} is cut off and does not notice. It goes on leading, but nobody hears it.',
    },
    next: {
      say: '{actor} hears no leader and runs out of patience. It starts term {actorTerm}: the number only ever grows.',
    },
    two: {
      say: '{leader} leads term {leaderTerm}, and {old} still thinks that it leads term {oldTerm}. What happens when they meet?',
      tryIt: 'Write to each of the two leaders. Which of the entries is ever committed?',
      ask: 'Ask what the old leader knows now. Nothing has changed for it, except that nobody replies.',
    },
    back: {
      say: 'The cable is repaired. {old} sends a sign of life, a heartbeat, and it says term {oldTerm}.',
      predict: {
        question: 'What do the others do with this heartbeat?',
        options: ['They follow it', 'They keep silent', 'They refuse it'],
        right: 2,
      },
      ask: 'Let the audience say who gives way before the message arrives: the one with the smaller number.',
    },
    refuse: {
      say: '{actor} is in term {actorTerm}: a message from term {oldTerm} is out of date. It refuses, and names the newer term.',
    },
    down: { say: '{actor} reads: term {actorTerm}. That is newer than its own, so it stops leading on the spot.' },
    end: {
      say: 'The newer term wins, and everybody has moved to it: term {term}, led by {leader}. But who gets to start a term, and when?',
    },
  },
};
