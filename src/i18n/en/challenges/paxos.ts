import type { ProtocolChallengeTexts } from '../../challenge-text-loaders';

export const challengeTexts = {
  'who-promises': {
    ask: {
      ask: '{early} has reached some of the servers with ballot {before}. Now {late} asks every server to promise to ignore ballots below {number}.',
    },
    parts: { promise: 'Which servers promise' },
    why: {
      low: 'Ballot {number} is lower than {before}, so any server that promised {before} rejects it. That includes {early}. The others make the promise.',
      high: 'Ballot {number} is the highest so far. Every server promises, including the ones that already promised {before}.',
    },
    rule: 'When a ballot is higher than any it has seen, a server promises to reject all lower ballots.',
    change: { ask: 'Replay with servers ignoring their promises' },
  },
  'which-value': {
    ask: {
      ask: '{first} tried to get {old} chosen. Now {dead} are down, and a client asks {late} for {wanted}. Look at what’s on each disk.',
    },
    parts: { chosen: 'Which value will be chosen' },
    why: {
      seen: '{holder} has accepted {old}, and {late} needs its promise to reach a majority. {late} therefore has to propose {old}, no matter what its client wants.',
      unseen:
        'Only {first} and {holder} accepted {old}, which isn’t a majority, and both are down. The others have never seen it, so {wanted} is chosen.',
      few: 'Two out of five isn’t a majority. Nothing can be chosen until another server comes back.',
    },
    rule: 'Once a majority has promised, the proposer must use the accepted value with the highest ballot in their replies. It can propose its own value only if they report none.',
    change: { ask: 'Replay without checking for accepted values' },
  },
  'close-race': {
    ask: {
      ask: '{early} has just proposed {one}. {late}, which can’t hear {early}, starts a higher ballot for {other}. All messages take the same time.',
    },
    parts: { chosen: 'Which value will be chosen' },
    why: {
      overtaken:
        'The higher ballot arrived first, so the other servers rejected {one}. Only {early} had accepted it, and {late} can’t hear {early}, so {late} was free to propose {other}.',
      first:
        '{one} was accepted first, so {late} had to propose it too. It learned about that value from the promises.',
    },
    rule: 'A server accepts a proposal unless it has promised a higher ballot. Each promise it makes afterward reports what it has accepted.',
    change: { ask: 'Crash {early} right now' },
  },
  'what-is-kept': {
    ask: {
      ask: 'The leader, {leader}, has just crashed. The disks show how far each of its writes got.',
    },
    parts: { kept: 'Which writes will the next leader keep' },
    why: {
      reached:
        'The next leader asks a majority what they have accepted, and one of them has {second}. The leader then completes that write.',
      alone: 'Only {leader} ever had {second}, so the next leader can’t know about it. The client never got a reply.',
      hole: 'Each slot is decided independently, so {third} survives without {second}. No running server has {second}, so the leader fills the gap with a no-op. A Raft log never has gaps.',
    },
    rule: 'A new leader asks a majority what they have accepted, proposes those values again slot by slot, and fills any gaps with no-ops.',
    change: { ask: 'Replay without checking for accepted values' },
  },
} satisfies ProtocolChallengeTexts;
