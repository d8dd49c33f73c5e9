export const chapterCaptions = {
  tryIt: 'Under “Partition”, cut the network into three, so that no side has a majority. What do the clients hear now?',
  parts: {
    cut: 'A cut',
    leaders: 'Two leaders',
    heal: 'Healed',
    again: 'Asked again',
  },
  steps: {
    cut: {
      say: 'The network splits: {few} here, {many} there. The leader, {leader}, is on the smaller side and can’t know it. Split brain?',
      ask: 'Ask: can the leader find out on which side it is? No. It only notices that replies are missing.',
    },
    asks: {
      say: 'Client {client} writes {command}. As far as it knows, {leader} leads. So it asks {leader}.',
    },
    few: {
      say: '{leader} and {actor} store it. That is {copies} of {all}, no majority, so {leader} doesn’t commit it, and doesn’t answer.',
      tryIt: 'Keep writing to this side. How long does its log get, and what is it good for?',
    },
    stands: {
      say: 'On the other side nobody hears from {old}, so the timers run down. {actor}’s is first. It becomes a candidate in term {actorTerm}.',
    },
    two: {
      say: '{leader} wins term {leaderTerm} with {votes} votes, and {old} still leads term {oldTerm}. Two leaders! But only one of them can commit.',
    },
    'asks-too': {
      say: '{leader} commits the empty entry that opens its term. Then client {client} asks it to write {command}.',
      ask: 'Ask which client gets an answer, and why it is right to leave the other one waiting.',
    },
    many: {
      say: '{leader} knows of {copies} copies of {command}, a majority of {all}. Committed, and applied.',
    },
    told: {
      say: 'Client {told} hears: done. Client {waiting} asks again, in vain. {old} can’t promise anything, so it keeps quiet.',
    },
    heal: {
      say: 'A little later the network heals. {old} still thinks that it leads, in term {oldTerm}.',
      ask: 'Ask who has to give way, and who decides that. Nobody does: the newer term wins.',
    },
    refuse: {
      say: '{actor} hears from {old} again, but term {oldTerm} is over. It refuses, and its reply names term {actorTerm}.',
    },
    down: {
      say: 'The new leader’s entries arrive even before the refusals. {actor} sees the newer term {actorTerm}, and steps down. That takes no vote.',
      predict: {
        question: 'S2 still has x←7, which only the smaller side stored. What becomes of it?',
        options: ['It is deleted', 'The new leader takes it over'],
        right: 0,
      },
    },
    gone: {
      say: '{few} now follow {leader}’s log. Their entry {entry}, {command}, is deleted. Nobody had been told that it was done.',
    },
    retry: {
      say: 'Client {client} is still waiting for {command}, and asks {old} again. {old} follows now, and points to {leader}.',
    },
    end: {
      say: '{command} is committed as entry {index}, and client {client} hears: done.',
      ask: 'Ask whether x←7 was written. At first it was not; in the end it is, after x←9.',
    },
    agree: {
      say: 'All apply {first}, then {command}. One order, one result: x is {value}. You can explain why Raft has no split brain. But what if a leader dies mid-write?',
    },
  },
};
