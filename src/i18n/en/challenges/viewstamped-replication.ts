import type { ProtocolChallengeTexts } from '../../challenge-text-loaders';

export const challengeTexts = {
  'next-in-line': {
    ask: {
      next: '{old} led, and has just crashed.',
      behind: '{old} led, and has just crashed. {next} never got {value}.',
      skipped: '{old} led. Now it has crashed, and {next} with it.',
    },
    parts: { leader: 'Who will lead next' },
    why: {
      next: 'They take turns: after {old} comes {best}, whoever calls for the next view.',
      behind: 'It’s the turn of {best}, whatever it has missed. The others send it their logs, and {value} with them.',
      skipped: 'First they wait for {next}, whose turn it would be, then they move on to {best}.',
    },
    rule: 'Each view is led by the next server in line, whatever it has stored. If that one is down, the view after it begins.',
    change: { ask: 'Let {old} come back after that' },
  },
  'half-sent': {
    ask: {
      kept: '{old} led, and sent {value} to {holder} only. Then {old} and {other} crashed.',
      lost: '{old} led, and sent {value} to {holder} only. Then both crashed.',
    },
    parts: { survives: 'Will {value} survive' },
    why: {
      kept: '{holder} has the longest log, so {value} stays. {next} leads now, and needs the logs of a majority, {holder} among them. Yet nobody had confirmed it to a client.',
      lost: 'Nobody alive has ever seen {value}, and {holder} will return with an empty memory. But no client was told that {value} is done.',
    },
    rule: 'A new primary needs the logs of a majority, and goes on with the latest of them.',
    change: { ask: 'The same, but {next} keeps its own log' },
  },
  'all-at-once': {
    ask: {
      three: 'All have {value}. Now {who} crash at the same time, and restart at once.',
      two: 'All have {value}. Now {who} crash at the same time, and restart at once.',
      turn: 'All have {value}. Now {who} crash and restart, one after the other. Each recovers first.',
    },
    parts: { on: 'Will the cluster go on' },
    why: {
      three:
        'They have to ask a majority that remembers, and there is none. So they ask for ever. {value} is still in the memory of the others, but they can’t decide anything alone.',
      two: 'The other servers are a majority, and remember everything. They tell {who} what they have forgotten.',
      turn: 'Whenever one of them is back, a majority remembers {value} and the view. So nothing is ever forgotten by all.',
    },
    rule: 'After a crash, a server takes part only once a majority that still remembers has told it where things stand.',
    change: { ask: 'The same, but nobody asks before taking part' },
  },
} satisfies ProtocolChallengeTexts;
