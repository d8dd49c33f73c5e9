import type { ProtocolChallengeTexts } from '../../challenge-text-loaders';

export const challengeTexts = {
  'who-leads': {
    ask: {
      ask: '{old} led, and has crashed. {away} had been down and missed {value}, but can vote again.',
    },
    parts: { leader: 'Who will lead next' },
    why: {
      history: 'The latest history wins. Among those who have {value}, {best} has the greatest server number.',
      number: 'Of the servers that have {value}, {best} has the greatest number. That decides between equal histories.',
    },
    rule: 'The server with the latest history is elected. Among equals, the greatest server number decides.',
    change: { ask: 'The same, but only their numbers count' },
  },
  'last-words': {
    ask: {
      heard: '{old} led. It crashed while it was sending {value}, and only {holder} got it.',
      unheard: '{old} led. It was cut off, wrote {value} to its own disk, and crashed.',
      gone: '{old} led. Only {holder} got {value} from it, and now both have crashed.',
    },
    parts: { survives: 'Does {value} survive', leader: 'Who will lead next' },
    why: {
      heard:
        '{best} has the latest history, so it’s elected, and everybody copies {value} from it. A write may survive even if nobody had confirmed it.',
      unheard: 'Nobody alive has ever seen {value}. They go on without it, and {old} has to cut it when it returns.',
      gone: 'Nobody alive has {value}, so the greatest server number decides who leads. The write is lost, but its client was never told that it’s done.',
    },
    rule: 'A new leader starts with the latest history among a majority of the servers, and everybody copies it.',
    change: { ask: 'The same, but only their numbers count' },
  },
  'what-is-cut': {
    ask: { ask: '{old} led, was cut off, and kept writing. By now the others follow {leader}. {old} comes back.' },
    parts: { gone: 'What does {old} have to forget' },
    why: {
      cut: 'What {old} wrote alone, nobody else has. {leader} sends its own history, and the rest is cut. {common} was everywhere before, so it stays.',
    },
    rule: 'Whoever follows a new leader takes over its history, and drops what is not in it.',
    change: { ask: 'The same, but {old} keeps everything' },
  },
  'which-number': {
    ask: {
      leader: 'The last write was number {last}. Now the leader, {leader}, crashes. Later a client writes {value}.',
      follower: 'The last write was number {last}. Now a follower, {who}, crashes. Later a client writes {value}.',
      twice:
        'The last write was number {last}. Now {leader} crashes, and after it the next leader, {next}. Then a client writes {value}.',
    },
    parts: { number: 'Which number will that write get' },
    why: {
      leader: 'A new leader opens a new epoch, and counts from the beginning.',
      follower: '{leader} still leads, so the epoch stays the same, and it goes on counting.',
      twice: 'Each leader opens an epoch of its own, even if it never gets to write anything in it.',
    },
    rule: 'Each new leader opens the next epoch, and numbers its writes from the beginning.',
    change: { ask: 'Let {who} come back after that' },
  },
} satisfies ProtocolChallengeTexts;
