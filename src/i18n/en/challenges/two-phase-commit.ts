import type { ProtocolChallengeTexts } from '../../challenge-text-loaders';

export const challengeTexts = {
  'all-or-none': {
    ask: {
      fine: '{first} asks everybody to store {value}. Nothing is wrong with anybody.',
      no: '{first} asks everybody to store {value}. {who} is going to say no.',
      down: '{first} asks everybody to store {value}, but {who} is down.',
      after: '{who} has promised to store {value}, and crashes before it hears the decision.',
    },
    parts: { end: 'What becomes of {value}' },
    words: { stored: 'Everybody stores it', dropped: 'It’s called off', open: 'Nobody decides' },
    why: {
      fine: 'Everybody said yes, so {first} wrote down “commit” and told them. Two rounds of messages, and all have {value}.',
      no: 'One no is enough. Those who had promised drop {value} again.',
      down: 'No answer isn’t a yes. {first} waits for a while, then calls it off. A single missing server stops every write.',
      after:
        'All say yes, so it’s a commit. {who} had its promise on disk before it answered. Once it’s back it will ask, and store {value}.',
    },
    rule: 'The coordinator commits once everybody has said yes. After a no, or too long a silence, it calls the write off.',
    change: { ask: 'Crash {first} right now' },
  },
  'who-waits': {
    ask: {
      some: '{first} commits {value}, can’t reach {apart}, and crashes.',
      none: 'Everybody has promised to store {value}. {first} crashes before it can decide.',
      refused: '{who} has just said no to {value}. Then {first} crashes.',
      both: '{first} commits {value}, and tells only {who}. Then both crash.',
    },
    parts: { waiting: 'How many are still waiting a second from now' },
    why: {
      some: 'Whoever waits asks the others, and somebody knows. {first} is down, and {apart} heard no more from it, yet nobody is stuck.',
      none: 'Whoever has said yes can’t go back on it. They ask each other, but only {first} could say how it ends. So all wait for it.',
      refused:
        '{who} knows that it said no, and one no ends it for all. The others have promised, so they ask around, and nobody is stuck.',
      both: 'Only {first} and {who} know the decision, and both are down. The others ask each other in vain, and may not guess.',
    },
    rule: 'Whoever has said yes may not decide alone. It has to wait until it learns the decision.',
    change: { ask: 'Let {first} come back after that' },
  },
  'back-again': {
    ask: {
      early: '{first} was cut off and crashed while the votes on {value} were coming in. Now it returns.',
      late: '{first} had all the votes for {value}, crashed, and returns. On its disk, a full cell means “commit”, a dashed one no decision.',
    },
    parts: { says: 'What does {first} tell the others' },
    words: { stored: 'Store it', dropped: 'Drop it', again: 'Vote again' },
    why: {
      early: 'There is no decision on its disk. So nobody can have been told to commit, and it’s safe to call it off.',
      writing:
        'It crashed before “commit” was on its disk. So nobody can have heard it, and {first} calls it off. Only the disk counts.',
      written:
        '“Commit” was on its disk before the crash. That is the decision, and {first} repeats it until everybody has heard it.',
    },
    rule: 'After a crash, the coordinator repeats the decision that is on its disk. If there is none, it calls the write off.',
    change: { ask: 'Leave {first} where it is' },
  },
  'three-writes': {
    ask: {
      ask: 'Three clients write in quick succession: {one}, {two} and {three}. {first} asks about all three.',
    },
    parts: { through: 'Which writes go through' },
    why: {
      locked:
        'Whoever promises {locked} locks that key until the decision. Another write to it gets a no in the meantime.',
      free: 'Each key has a lock of its own, so the three don’t get in each other’s way.',
    },
    rule: 'Whoever says yes to a write locks its key until the decision. Other keys stay free.',
    change: { ask: 'Crash {first} right now' },
  },
} satisfies ProtocolChallengeTexts;
