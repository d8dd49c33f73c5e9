import type { ProtocolChallengeTexts } from '../../challenge-text-loaders';

export const challengeTexts = {
  'next-in-line': {
    ask: {
      next: 'The primary, {old}, has just crashed.',
      behind: 'The primary, {old}, has just crashed. {next} never got {value}.',
      skipped: 'The primary, {old}, has crashed, and so has {next}.',
    },
    parts: { leader: 'Who will be the next primary' },
    why: {
      next: 'The servers take turns, so {best} comes after {old} no matter who starts the view change.',
      behind:
        'It’s {best}’s turn, even though it missed a write. The others send it their logs, which include {value}.',
      skipped: 'It’s {next}’s turn, so the others wait for it first and then move on to {best}.',
    },
    rule: 'The primary for each view is the next server in line, regardless of what’s in its log. If that server is down, the others move on to the following view.',
    change: { ask: 'Restart {old} afterward' },
  },
  'half-sent': {
    ask: {
      kept: 'The primary, {old}, sent {value} only to {holder}. Then {old} and {other} crashed.',
      lost: 'The primary, {old}, sent {value} only to {holder}. Then both crashed.',
    },
    parts: { survives: 'Will {value} survive' },
    why: {
      kept: 'The logs are all from the same view, and {holder}’s is the longest, so {value} survives. The new primary, {next}, needs logs from a majority, which has to include {holder}.',
      lost: 'No running server has seen {value}, and {holder} will restart with no state. That’s safe, because no client was told that {value} succeeded.',
    },
    rule: 'A new primary collects logs from a majority and continues with the most recent one.',
    change: { ask: 'Replay with {next} keeping its own log' },
  },
  'all-at-once': {
    ask: {
      three: 'Every server has {value}. Now {who} crash at the same time and restart immediately.',
      two: 'Every server has {value}. Now {who} crash at the same time and restart immediately.',
      turn: 'Every server has {value}. Now {who} crash and restart one at a time. Each recovers before the next one crashes.',
    },
    parts: { on: 'Will the cluster keep working' },
    why: {
      three:
        'Recovery needs replies from a majority that still has its state, and there isn’t one. The others still have {value} in memory, but they can’t decide anything alone, so the cluster is stuck.',
      two: 'The other servers form a majority and still have their state. They bring {who} back up to date.',
      turn: 'Each time a server restarts, a majority still remembers {value} and the current view. The server recovers from them, so nothing is lost.',
    },
    rule: 'After a crash, a server can’t participate until it has recovered the current state from a majority that still has it, including the primary.',
    change: { ask: 'Replay without the recovery protocol' },
  },
} satisfies ProtocolChallengeTexts;
