import type { ProtocolChallengeTexts } from '../../challenge-text-loaders';

export const challengeTexts = {
  'who-leads': {
    ask: {
      ask: 'The leader, {old}, has crashed. {away} missed {value} while down but came back in time to vote.',
    },
    parts: { leader: 'Who will be the next leader' },
    why: {
      history: 'The most recent history wins. Of the servers that have {value}, {best} has the highest ID.',
      number:
        'Of the servers that have {value}, {best} has the highest ID. The ID breaks ties between equal histories.',
    },
    rule: 'The server with the most recent history is elected. Ties go to the highest server ID.',
    change: { ask: 'Replay with votes based only on server IDs' },
  },
  'last-words': {
    ask: {
      heard: 'The leader, {old}, crashed while sending {value}, and only {holder} got it.',
      unheard: 'The leader, {old}, was cut off, wrote {value} to its own disk, and crashed.',
      gone: 'Only {holder} received {value} from the leader, {old}. Now both have crashed.',
    },
    parts: { survives: 'Does {value} survive', leader: 'Who will be the next leader' },
    why: {
      heard:
        '{best} has the most recent history, so it’s elected and the others copy {value} from it. A write can survive even if it was never committed.',
      unheard:
        'No running server has seen {value}. The cluster continues without it, and {old} has to discard it when it comes back.',
      gone: 'No running server has {value}, so the highest server ID decides the election. The write is lost, but the client was never told that it succeeded.',
    },
    rule: 'A new leader starts with the most recent history among a majority of the servers, and every follower copies it.',
    change: { ask: 'Replay with votes based only on server IDs' },
  },
  'what-is-cut': {
    ask: {
      ask: 'The old leader, {old}, kept accepting writes while it was cut off. The others now follow {leader}, and {old} reconnects.',
    },
    parts: { gone: 'What does {old} have to discard' },
    why: {
      cut: 'The writes that {old} accepted while it was cut off aren’t in {leader}’s history, so {old} discards them. {common} is in that history, so it stays.',
    },
    rule: 'A server that follows a new leader adopts the leader’s history and discards anything that isn’t in it.',
    change: { ask: 'Replay with {old} keeping everything' },
  },
  'which-number': {
    ask: {
      leader: 'The last write had zxid {last}. Now the leader, {leader}, crashes. Later, a client writes {value}.',
      follower: 'The last write had zxid {last}. Now a follower, {who}, crashes. Later, a client writes {value}.',
      twice:
        'The last write had zxid {last}. Now {leader} crashes, followed by the next leader, {next}. Then a client writes {value}.',
    },
    parts: { number: 'Which zxid will that write get' },
    why: {
      leader: 'A new leader starts a new epoch and resets the counter.',
      follower: '{leader} is still the leader, so the epoch stays the same and the counter keeps going up.',
      twice: 'Each leader starts its own epoch, even if it never gets to write anything in it.',
    },
    rule: 'Each new leader starts the next epoch and resets the counter that numbers its writes.',
    change: { ask: 'Restart {who} afterward' },
  },
} satisfies ProtocolChallengeTexts;
