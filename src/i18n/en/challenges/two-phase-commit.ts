import type { ProtocolChallengeTexts } from '../../challenge-text-loaders';

export const challengeTexts = {
  'all-or-none': {
    ask: {
      fine: '{first} asks every participant to store {value}. All of them are healthy.',
      no: '{first} asks every participant to store {value}. {who} is going to vote no.',
      down: '{first} asks every participant to store {value}, but {who} is down.',
      after: '{who} has voted yes on {value} but crashes before it hears the decision.',
    },
    parts: { end: 'What happens to {value}' },
    words: { stored: 'It commits', dropped: 'It aborts', open: 'It stays undecided' },
    why: {
      fine: 'Every participant voted yes, so {first} logged “commit” and told them. After two rounds of messages, they all have {value}.',
      no: 'A single no aborts the write. The participants that voted yes discard {value}.',
      down: 'Silence doesn’t count as a yes. {first} waits for a while and then aborts. One missing server is enough to block every write.',
      after:
        'Every participant votes yes, so the write commits. {who} wrote its vote to disk before replying. When it restarts, it will ask for the decision and store {value}.',
    },
    rule: 'The coordinator commits once every participant has voted yes. It aborts if any of them votes no or doesn’t reply in time.',
    change: { ask: 'Crash {first} right now' },
  },
  'who-waits': {
    ask: {
      some: '{first} commits {value}, can’t reach {apart}, and crashes.',
      none: 'Every participant has voted yes on {value}. {first} crashes before it can decide.',
      refused: '{who} has just voted no on {value}. Then {first} crashes.',
      both: '{first} commits {value} but tells only {who}. Then both crash.',
    },
    parts: { waiting: 'How many servers are still waiting a second from now' },
    why: {
      some: 'A waiting participant asks the others, and one of them knows the decision. No server gets stuck, even though {first} crashed without telling {apart}.',
      none: 'A participant that has voted yes can’t change its mind. The participants ask each other, but only {first} can make the decision, so they all have to wait for it.',
      refused:
        '{who} voted no, so it knows that the write must abort. The others find out when they ask around, and no server gets stuck.',
      both: 'Only {first} and {who} know the decision, and both are down. The others have no way to find out, and guessing isn’t safe.',
    },
    rule: 'A participant that has voted yes can’t decide on its own. It has to wait until it learns the decision.',
    change: { ask: 'Restart {first} afterward' },
  },
  'back-again': {
    ask: {
      early:
        '{first} was cut off and crashed while the votes on {value} were coming in. Now it restarts and reconnects.',
      late: '{first} crashed after collecting all the votes on {value}, and now it restarts and reconnects. On its disk, a solid cell means “commit” and a dashed one means undecided.',
    },
    parts: { says: 'What does {first} tell the others' },
    words: { stored: 'Commit', dropped: 'Abort', again: 'Vote again' },
    why: {
      early: 'There’s no decision on its disk. That means no participant was told to commit, so it’s safe to abort.',
      writing:
        'It crashed before “commit” reached its disk. No participant could have heard that decision, so {first} aborts. A decision counts only once it’s on disk.',
      written:
        '“Commit” was on its disk before the crash. That decision is final, and {first} resends it until every participant has heard it.',
    },
    rule: 'After a crash, the coordinator resends the decision on its disk. If there isn’t one, it aborts.',
    change: { ask: 'Leave {first} down' },
  },
  'three-writes': {
    ask: {
      ask: 'Three clients write in quick succession: {one}, {two}, and {three}. {first} calls a vote on all three.',
    },
    parts: { through: 'Which writes go through' },
    why: {
      locked:
        'A participant that votes yes on {locked} locks that key until the decision arrives. In the meantime, it votes no on any other write to that key.',
      free: 'Each key has its own lock, so the three writes don’t get in each other’s way.',
    },
    rule: 'A participant that votes yes on a write locks that key until it learns the decision. Other keys stay unlocked.',
    change: { ask: 'Crash {first} right now' },
  },
} satisfies ProtocolChallengeTexts;
