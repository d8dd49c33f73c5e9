export const challengeTexts = {
  'first-candidate': {
    ask: { ask: 'The leader, {leader}, has just crashed. The followers’ election timers are counting down.' },
    parts: { first: 'Who becomes a candidate first', wins: 'Does the first candidate win that election' },
    why: {
      wins: '{first} timed out first, and its log isn’t missing anything. A majority voted for it before another server timed out.',
      behind:
        '{first} timed out first, but the others voted no because it’s missing an entry that they have. {winner} goes on to win term {newTerm}.',
    },
    change: { ask: 'Make {second} time out first' },
  },
  'near-tie': {
    ask: {
      ask: '{leader} has crashed. {both} will time out only {gap}\u00a0ms apart, which is less time than a message takes to arrive.',
    },
    parts: { term: 'In which term is the next leader elected' },
    why: {
      won: 'Both became candidates, but {winner}’s requests reached enough servers first. It got {votes} votes and needed {majority}.',
      split:
        'The vote was split. {both} each got two votes but needed {majority}. New random timeouts broke the tie, and {winner} won term {newTerm}.',
    },
    change: { ask: 'Make {second} time out right now' },
  },
  'short-log': {
    ask: { ask: '{leader} has crashed. {stale} is missing entry {entry} and times out first.' },
    parts: { votes: 'How many votes does {stale} get, including its own', leader: 'Who ends up as the leader' },
    why: {
      refused:
        'Servers that have entry {entry} won’t vote for {stale}, so {winner} wins term {newTerm} instead. {stale}’s log was behind theirs, and it got {votes} of the {majority} votes it needed.',
      minority:
        'Entry {entry} was on only {holders} of {all} servers, which isn’t a majority. It was never committed, so {stale} can safely win without it.',
    },
    change: { ask: 'Make {holder}, which has the entry, time out first' },
  },
  'long-log': {
    ask: { ask: '{leader} has crashed, and the logs differ. {candidate} times out first.' },
    parts: { votes: 'How many votes does {candidate} get, including its own', wins: 'Does it win that election' },
    why: {
      longer:
        '{candidate}’s log is long, but it ends in an earlier term than {rival}’s. Voters compare last terms first. Length only breaks ties.',
      later:
        '{candidate}’s log is shorter than {rival}’s, but it ends in a later term. Voters compare last terms first, so even {rival} votes for it.',
    },
    change: { ask: 'Make {rival} time out first' },
  },
  'forgotten-vote': {
    ask: {
      off: 'With one rule disabled, votes aren’t persisted. {forget} voted for {leader} and restarted. Now {second} asks for votes in the same term.',
      on: '{forget} voted for {leader} and restarted. Now {second} asks for votes in the same term.',
    },
    parts: {
      votes: 'How many votes does {second} get, including its own',
      leaders: 'How many servers win term {term}',
    },
    why: {
      two: '{forget} forgot the first vote and voted again. With {votes} votes, {second} becomes a second leader in term {term}, which must never happen.',
      enough:
        '{forget} voted twice in one term. {second} got {votes} of the {majority} votes it needed, so there’s still only one leader. That was pure luck.',
      kept: '{forget} read the first vote from disk and didn’t vote again. {second} got {votes} of the {majority} votes it needed, so the term still has only one leader.',
    },
    change: { off: 'Replay with votes persisted', on: 'Replay without persisting votes' },
  },
};
