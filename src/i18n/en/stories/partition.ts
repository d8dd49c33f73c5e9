export const chapterCaptions = {
  tryIt:
    'Under “Partition”, split the network three ways so that no side has a majority. What do the clients hear now?',
  parts: {
    cut: 'A partition',
    leaders: 'Two leaders',
    heal: 'Healed',
    again: 'A retry',
  },
  steps: {
    cut: {
      say: 'A partition separates {few} from {many}. The leader, {leader}, is on the smaller side and doesn’t know it. Will this cause a split brain?',
      ask: 'Ask whether the leader can tell which side it’s on. It can’t. It only notices that some replies are missing.',
    },
    asks: {
      say: 'Client {client} still thinks that {leader} is the leader, so that’s where it sends {command}.',
    },
    few: {
      say: '{leader} and {actor} store it. But {copies} out of {all} isn’t a majority, so {leader} doesn’t commit it or reply.',
      tryIt: 'Keep writing to this side. How long does its log get, and does any of it commit?',
    },
    stands: {
      say: 'On the other side, the heartbeats from {old} have stopped. {actor} times out first and becomes a candidate in term {actorTerm}.',
    },
    two: {
      say: '{leader} wins term {leaderTerm} with {votes} votes, while {old} is still the leader in term {oldTerm}. There are two leaders, but only one of them can commit.',
    },
    'asks-too': {
      say: '{leader} commits the no-op entry that starts its term. Then client {client} asks it to write {command}.',
      ask: 'Ask which client gets an answer, and why it is right to leave the other one waiting.',
    },
    many: {
      say: '{leader} knows that {command} is on {copies} of the {all} servers. That’s a majority, so it commits and applies the entry.',
    },
    told: {
      say: 'Client {told}’s write succeeds. Client {waiting} retries, but {old} can’t commit anything, so it doesn’t reply.',
    },
    heal: {
      say: 'A little later, the network heals. {old} still thinks it’s the leader in term {oldTerm}.',
      ask: 'Ask which leader has to step down and who decides. No one has to decide, because the higher term always wins.',
    },
    refuse: {
      say: '{actor} hears from {old} again, but term {oldTerm} is over. It rejects the request and replies with term {actorTerm}.',
    },
    down: {
      say: 'The new leader’s entries arrive even before the rejections. {actor} sees the higher term, {actorTerm}, and steps down without any vote.',
      predict: {
        question: 'S2 still has x←7, which only the smaller side stored. What happens to it?',
        options: ['It is deleted', 'The new leader adopts it'],
        right: 0,
      },
    },
    gone: {
      say: '{few} now adopt {leader}’s log. Their entry {entry}, {command}, is deleted. No client was told that it succeeded.',
    },
    retry: {
      say: 'Client {client} is still waiting on {command} and tries {old} again. {old} is a follower now, so it redirects the client to {leader}.',
    },
    end: {
      say: '{command} is committed as entry {index}, and client {client} gets its reply.',
      ask: 'Ask whether x←7 was written. The first attempt was lost, but the retry was committed after x←9.',
    },
    agree: {
      say: 'Every server applies {first} and then {command}, so x is {value} everywhere. Only one side could commit, so there was never a split brain.',
    },
  },
};
