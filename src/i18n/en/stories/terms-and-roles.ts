export const chapterCaptions = {
  tryIt:
    'Cut the leader off, let the others elect a new one, and then heal the network. Which message makes the old one step down?',
  parts: { roles: 'Three roles', clock: 'Terms advance', yield: 'The higher term wins' },
  steps: {
    quiet: {
      say: 'If several servers claim to be the leader, which one is right? We start with {all} followers. Each ring shows how long one will wait for a leader.',
    },
    candidate: {
      say: '{actor} times out and starts an election. It moves to term {actorTerm}, becomes a candidate, and votes for itself.',
    },
    requests: {
      say: '{actor} asks for votes. Every message carries its sender’s term, so these {count} say term {actorTerm}.',
      tryIt: 'Crash S2 while its requests are in flight. Who becomes a candidate next, and in which term?',
      ask: 'Ask why a vote needs a term number. Without it, nobody could tell an old vote from a new one.',
    },
    adopts: {
      say: '{actor} was still in term {old}. A server that sees a higher term adopts it immediately. The paper calls this number currentTerm.',
    },
    leader: {
      say: 'With {votes} of {all} votes, {leader} is the leader in term {leaderTerm}. No server votes twice in a term, so no other server can win it.',
    },
    cut: {
      say: 'Now {leader} is cut off and doesn’t notice. It keeps acting as the leader, but no other server can hear it.',
    },
    next: {
      say: '{actor} stops hearing from the leader and times out. It starts term {actorTerm}, because terms only go up.',
    },
    two: {
      say: '{leader} is the leader in term {leaderTerm}, while {old} still thinks it’s the leader in term {oldTerm}. What happens when they reconnect?',
      tryIt: 'Write to each of the two leaders. Which entry gets committed?',
      ask: 'Ask what the old leader knows now. Nothing has changed for it, except that nobody replies.',
    },
    back: {
      say: 'The network heals. {old} sends a heartbeat that still says term {oldTerm}.',
      predict: {
        question: 'What do the others do with this heartbeat?',
        options: ['They accept it', 'They ignore it', 'They reject it'],
        right: 2,
      },
      ask: 'Before the message arrives, ask the class which leader will step down. It’s the one with the lower term.',
    },
    refuse: {
      say: '{actor} is in term {actorTerm}, so a message from term {oldTerm} is out of date. It rejects the message and replies with its own term.',
    },
    down: {
      say: '{actor} sees term {actorTerm} in the reply. That’s higher than its own, so it steps down immediately.',
    },
    end: {
      say: 'The higher term always wins. Every server is now in term {term}, and {leader} is the leader.',
    },
  },
};
